// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FileSnapshotStoreContractTest {
  @TempDir
  Path temporary;

  @TestFactory
  Stream<DynamicTest> keepsTheContract() {
    return SnapshotStoreContract.checks(
            () -> new FilePlace(Files.createTempDirectory(temporary, "snapshots")))
        .stream()
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }

  private record FilePlace(Path directory) implements SnapshotPlace {
    @Override
    public SnapshotStore open() throws IOException {
      return FileSnapshotStore.open(directory);
    }

    /** Changes a byte of the content, which is at the end of the file. */
    @Override
    public void damage(GroupId group, StoredSnapshot snapshot, long offset) throws IOException {
      EntryId last = snapshot.metadata().lastIncluded();
      Path file = directory.resolve(String.format(
          "%s-%d-%d-%d-%08x.snapshot",
          group, last.index(), last.term(), snapshot.size(), snapshot.checksum()));
      byte[] bytes = Files.readAllBytes(file);
      bytes[(int) (bytes.length - snapshot.size() + offset)] ^= 4;
      Files.write(file, bytes);
    }
  }
}
