// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.RaftServer;
import io.quorate.fixtures.StoredGroups;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.snapshot.FileSnapshotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's code continues with the RocksDB log of each release that has groups. */
@Timeout(60)
class StoredGroupsTest {
  static List<Path> archives() throws IOException {
    try (Stream<Path> releases = Files.list(Path.of("src/test/resources/formats"))) {
      return releases
          .map(each -> each.resolve("groups.zip"))
          .filter(Files::exists)
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("archives")
  @DisplayName("a log in tables and in the write-ahead log opens whole and continues")
  void groups(Path archive, @TempDir Path data) throws IOException {
    unzip(archive, data);
    StoredGroups.assertContinue(data, StoredGroupsTest::open);
  }

  private static RaftServer open(Path data) throws IOException {
    return RaftServer.builder()
        .transport(new MemoryNetwork().transport(NodeId.of("n1")))
        .storage(RocksDbLogStorage.open(data.resolve("log")))
        .snapshots(FileSnapshotStore.open(data.resolve("snapshots")))
        .start();
  }

  private static void unzip(Path archive, Path directory) throws IOException {
    try (ZipInputStream in = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path file = directory.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(in, file);
      }
    }
  }
}
