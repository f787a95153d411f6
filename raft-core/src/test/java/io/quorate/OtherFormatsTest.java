// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.backup.Backup;
import io.quorate.backup.BackupReader;
import io.quorate.log.SegmentLog;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.UnknownFormatException;
import io.quorate.session.SessionTable;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.spi.disk.SnapshotFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers tell an older format, a newer format and damage apart. */
class OtherFormatsTest {
  private static final StoredSnapshot SNAPSHOT = new StoredSnapshot(
      new SnapshotMetadata(
          new EntryId(5, 2), ClusterConfiguration.ofVoters(List.of(NodeId.of("a"))), 0),
      0,
      0);

  @TempDir
  private Path directory;

  private static void findsFormat(String age, Class<?> type, ThrowingCallable reader) {
    assertThatThrownBy(reader)
        .isInstanceOf(type)
        .matches(UnknownFormatException::isCauseOf)
        .message()
        .contains(age + " version wrote it. Keep the data")
        .doesNotContain("damaged", "empty", "move");
  }

  private static void findsDamage(ThrowingCallable reader) {
    assertThatThrownBy(reader)
        .isInstanceOf(IOException.class)
        .matches(e -> !UnknownFormatException.isCauseOf(e))
        .hasMessageContaining("is damaged");
  }

  private static byte[] header(String title, int format) {
    return new SnapshotFormat(title, format, "a file")
        .encode(GroupId.FIRST, SNAPSHOT)
        .toByteArray();
  }

  private static byte[] with(byte[] bytes, int at, int value) {
    bytes[at] = (byte) value;
    return bytes;
  }

  @Test
  void snapshot() throws IOException {
    Path file = directory.resolve("g0-5-2-0-00000000.snapshot");
    ThrowingCallable open = () -> FileSnapshotStore.open(directory).close();

    Files.write(file, header("QRTSNAPS", 4));
    findsFormat("a newer", IOException.class, open);
    Files.writeString(file, "QRTSNAPS\0\0\0\4 and a header that has another structure");
    findsFormat("a newer", IOException.class, open);
    Files.write(file, header("QRTSNAPS", 2));
    findsFormat("an older", IOException.class, open);
    for (int format : new int[] {0, 1, 2, 4}) {
      Files.write(file, with(header("QRTSNAPS", 3), 11, format));
      findsDamage(open);
    }
  }

  @Test
  void backup() throws IOException {
    Path file = directory.resolve("backup");

    Files.write(file, header("QRTBACKP", 2));
    findsFormat("a newer", IOException.class, () -> BackupReader.open(file));
    Files.write(file, with(new Backup(GroupId.FIRST, SNAPSHOT).toBytes().toByteArray(), 11, 2));
    findsDamage(() -> BackupReader.open(file));
  }

  @Test
  void sessionsAndConfigurations() {
    Class<?> type = IllegalArgumentException.class;
    findsFormat("a newer", type, () -> SessionTable.fromBytes(Bytes.wrap(new byte[] {-1})));
    findsFormat("an older", type, () -> SessionTable.fromBytes(Bytes.wrap(new byte[] {2})));
    findsFormat("a newer", type, () -> ClusterConfiguration.fromBytes(Bytes.wrap(new byte[] {99})));
    findsFormat("an older", type, () -> ClusterConfiguration.fromBytes(Bytes.wrap(new byte[] {1})));
  }

  @Test
  void markOfTheLog() throws IOException {
    SegmentLog.open(directory.resolve("log")).close();
    Files.writeString(directory.resolve("node"), "a\n");
    Path file = directory.resolve("log/acknowledged.mark");
    byte[] mark = with(Files.readAllBytes(file), 3, '2');

    Files.write(file, mark);
    findsDamage(() -> SegmentLog.open(directory.resolve("log")));

    CRC32C crc = new CRC32C();
    crc.update(mark, 0, 12);
    Files.write(file, ByteBuffer.wrap(mark).putInt(12, (int) crc.getValue()).array());
    findsFormat("a newer", IOException.class, () -> SegmentLog.open(directory.resolve("log")));
    findsFormat("a newer", IOException.class, () -> Recovery.cutLog(directory));
    assertThat(directory.resolve("log.damaged")).doesNotExist();
  }

  @Test
  void fileNode() throws IOException {
    Files.writeString(directory.resolve("node"), "a\r\nformat 2\r\n");
    findsFormat("a newer", IOException.class, () -> StoppedServer.open(directory));
    for (String text : List.of("", "\0\0\0", "a\nb\n")) {
      Files.writeString(directory.resolve("node"), text);
      findsDamage(() -> StoppedServer.open(directory));
    }
  }
}
