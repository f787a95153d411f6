// SPDX-License-Identifier: Apache-2.0
package io.quorate.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.backup.output.BackupWriter;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StoredSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {
  private static final Bytes CONTENT = Bytes.utf8("the state of a state machine");
  private static final ClusterConfiguration CONFIGURATION =
      ClusterConfiguration.ofVoters(List.of(NodeId.of("a")));

  @TempDir
  private Path directory = Path.of("");

  private static Backup backup() {
    CRC32C crc = new CRC32C();
    CONTENT.update(crc);
    SnapshotMetadata metadata = new SnapshotMetadata(
            new EntryId(17, 3), CONFIGURATION.withCluster(new ClusterNumber(1, 2)), 5)
        .leavingOut(List.of(16L))
        .at(1_700_000_000_000L);
    return Backup.of(
        new GroupId(7), new StoredSnapshot(metadata, CONTENT.size(), (int) crc.getValue()));
  }

  private Path write(Bytes content) throws IOException {
    Path file = directory.resolve("backup");
    BackupWriter.write(
        file, backup(), offset -> offset == 0 ? content.until(5) : content.from((int) offset));
    return file;
  }

  private static Bytes read(Path file) throws IOException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    try (BackupReader reader = BackupReader.open(file)) {
      assertThat(reader.backup()).isEqualTo(backup());
      reader.copyTo(content);
    }
    return Bytes.wrap(content.toByteArray());
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  @Test
  @DisplayName("a backup contains the state and its description, but not the secret number")
  void complete() throws IOException {
    Path file = write(CONTENT);
    assertThat(read(file)).isEqualTo(CONTENT);
    assertThat(files()).containsExactly(file);
    assertThat(backup().snapshot().metadata().configuration()).isEqualTo(CONFIGURATION);
    assertThat(backup()).hasToString("the state of g7 at 17/3 (2023-11-14T22:13:20Z, 28 bytes)");
  }

  @Test
  @DisplayName("content that was damaged on its way never becomes a backup")
  void damagedTransfer() throws IOException {
    assertThatThrownBy(() -> write(Bytes.utf8("the state of a state machina")))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("damaged");
    assertThatThrownBy(() -> write(Bytes.utf8("the state")))
        .hasMessageContaining("ends after 9 bytes");
    assertThat(files()).isEmpty();
  }

  @Test
  @DisplayName("a file that is cut off at any place is refused")
  void cut() throws IOException {
    Path file = write(CONTENT);
    byte[] bytes = Files.readAllBytes(file);
    for (int length = 0; length < bytes.length; length++) {
      Files.write(file, Arrays.copyOf(bytes, length));
      assertThatThrownBy(() -> read(file))
          .as("with %d bytes", length)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("cannot use the backup " + file);
    }
  }

  @Test
  @DisplayName("a file with further bytes at its end is refused, and not called cut off")
  void tooLong() throws IOException {
    Path file = write(CONTENT);
    byte[] bytes = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length + 1));
    assertThatThrownBy(() -> read(file))
        .isInstanceOf(IOException.class)
        .hasMessageEndingWith("instead of " + bytes.length + ": something was appended to it");
  }

  @Test
  @DisplayName("the format of a later version is refused, and the message names its number")
  void laterFormat() throws IOException {
    Path file = write(CONTENT);
    byte[] bytes = Files.readAllBytes(file);
    bytes[11] = 99;
    Files.write(file, bytes);
    assertThatThrownBy(() -> read(file)).hasMessageContaining("it has format 99");
  }

  @Test
  @DisplayName("a file with a changed bit at any place is refused")
  void damaged() throws IOException {
    Path file = write(CONTENT);
    byte[] bytes = Files.readAllBytes(file);
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] ^= 4;
      Files.write(file, bytes);
      bytes[i] ^= 4;
      assertThatThrownBy(() -> read(file))
          .as("with damage at %d", i)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("cannot use the backup " + file);
    }
  }
}
