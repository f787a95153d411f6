// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.UnknownFormatException;
import io.quorate.session.SessionTable;
import io.quorate.spi.StoredSnapshot;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Snapshots that preview 1 wrote. They are those of the server {@code replaced/n2} in the tests of
 * raft-storage-rocksdb, and contain the sums 50 and 100.
 */
class SnapshotConversionTest {
  private static final List<String> NAMES =
      List.of("g0-52-1-8-5df08bcc.snapshot", "g0-102-1-8-2a74b6f7.snapshot");

  @TempDir
  private Path temporary;

  private static byte[] old(String name) throws IOException {
    try (InputStream in = requireNonNull(
        SnapshotConversionTest.class.getResourceAsStream("/formats/preview-1/" + name))) {
      return in.readAllBytes();
    }
  }

  private Path oldStore(String name) throws IOException {
    Path directory = Files.createDirectory(temporary.resolve(name));
    for (String file : NAMES) {
      Files.write(directory.resolve(file), old(file));
    }
    return directory;
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.equals("lock"))
          .toList();
    }
  }

  private static void hasBothSnapshots(Path directory) throws IOException {
    List<Long> sums = new ArrayList<>();
    try (FileSnapshotStore store = FileSnapshotStore.open(directory, new NoSync(), 1000)) {
      for (StoredSnapshot snapshot : store.list(GroupId.FIRST)) {
        assertThat(snapshot.metadata().configuration()).hasToString("voters=n1,n2,n3");
        try (DataInputStream in = new DataInputStream(store.open(GroupId.FIRST, snapshot))) {
          int size = in.readInt();
          in.skipNBytes(Integer.BYTES);
          assertThat(SessionTable.fromBytes(Bytes.wrap(in.readNBytes(size))).size())
              .isZero();
          sums.add(in.readLong());
          assertThat(in.read()).isEqualTo(-1);
        }
      }
    }
    assertThat(sums).containsExactly(100L, 50L);
    assertThat(names(directory)).hasSize(2).doesNotContainAnyElementsOf(NAMES);
  }

  @Test
  void theFilesAreThoseThatTheReleaseWrote() throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    for (String name : NAMES) {
      digest.update(old(name));
    }
    assertThat(HexFormat.of().formatHex(digest.digest()))
        .isEqualTo("686bdf2958752b466f3fdf1e6e0abdc9dceb363dda70d39d2d78d279225a3b34");
  }

  @Test
  void survivesAPowerFailureAtEachStep() throws IOException {
    Path live = Files.createDirectory(temporary.resolve("live"));
    PowerFailures failures = new PowerFailures(live);
    for (String name : NAMES) {
      try (FileChannel channel = failures.openForWriting(live.resolve(name))) {
        Files.write(live.resolve(name), old(name));
        failures.sync(live.resolve(name), channel);
      }
    }
    failures.syncDirectory(live);
    Set<String> converting = Set.of("converting");
    failures.allow(converting);

    FileSnapshotStore.open(live, failures, 1000).close();

    int number = 0;
    for (PowerFailures.Remains remains : failures.remains()) {
      if (remains.allowed().equals(converting)) {
        Path left = Files.createDirectory(temporary.resolve("left-" + ++number));
        for (Map.Entry<String, byte[]> file : remains.files().entrySet()) {
          Files.write(left.resolve(file.getKey()), file.getValue());
        }
        hasBothSnapshots(left);
      }
    }
    assertThat(number).as("different remains").isGreaterThan(8);
  }

  @Test
  void aFullDiskLosesNothing() throws IOException {
    Path directory = oldStore("full");
    FileOperations full = new NoSync() {
      @Override
      void sync(Path file, FileChannel channel) throws IOException {
        throw new IOException("No space left on device");
      }
    };

    assertThatThrownBy(() -> FileSnapshotStore.open(directory, full, 1000))
        .hasMessageContaining("No space left on device. Nothing is lost");

    assertThat(names(directory)).containsExactlyInAnyOrderElementsOf(NAMES);
    hasBothSnapshots(directory);
  }

  @Test
  void convertsNothingIfAnyByteIsDamaged() throws IOException {
    Path directory = oldStore("damaged");
    String name = NAMES.get(1);
    int content = old(name).length - Long.BYTES;
    for (int at = 0; at < content + Long.BYTES; at++) {
      if (at >= content - ResumeOffset.BYTES && at < content) {
        continue; // A published snapshot does not use its mark.
      }
      byte[] bytes = old(name);
      bytes[at] ^= 2;
      Files.write(directory.resolve(name), bytes);

      assertThatThrownBy(() -> FileSnapshotStore.open(directory), "byte %d", at)
          .hasMessageContaining(name)
          .matches(e -> !UnknownFormatException.isCauseOf(e), "damage");
      assertThat(names(directory)).containsExactlyInAnyOrderElementsOf(NAMES);
    }
  }
}
