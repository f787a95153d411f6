// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static io.quorate.storage.rocksdb.TestLogs.fill;
import static io.quorate.storage.rocksdb.TestLogs.verify;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.UnknownFormatException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DataDirectoryTest {
  private static final LogOwner B = new LogOwner("orders", NodeId.of("b"));

  @TempDir
  Path temporary;

  private Path directory;

  @BeforeEach
  void chooseDirectory() {
    directory = temporary.resolve("new/parent/log");
  }

  @AfterEach
  void leavesNoNativeObjectOpen() {
    assertThat(NativeObjects.open()).isZero();
  }

  @Test
  void refusesTheDirectoryOfAnotherServerOrCluster() throws IOException {
    RocksDbLogStorage.open(directory, B).close();

    assertThatThrownBy(
            () -> RocksDbLogStorage.open(directory, new LogOwner("orders", NodeId.of("c"))))
        .isInstanceOf(IOException.class)
        .hasMessage(directory
            + " contains the log of node b of cluster orders, not of node c of cluster orders");
    assertThatThrownBy(
            () -> RocksDbLogStorage.open(directory, new LogOwner("bills", NodeId.of("b"))))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("not of node b of cluster bills");

    RocksDbLogStorage.open(directory, B).close();
    RocksDbLogStorage.open(directory).close(); // a tool, which does not check the owner
  }

  @Test
  void belongsToItsFirstOwnerPermanently() throws IOException {
    fill(directory, 3);
    RocksDbLogStorage.open(directory, B).close();

    assertThatThrownBy(
            () -> RocksDbLogStorage.open(directory, new LogOwner("orders", NodeId.of("c"))))
        .isInstanceOf(IOException.class);
    verify(directory, 3);
  }

  @Test
  void refusesANewerFormat() throws IOException {
    fill(directory, 3);
    edit("format 1", "format 2");
    assertThatThrownBy(() -> RocksDbLogStorage.open(directory)).hasMessageContaining("is damaged");
    edit("crc ", "a new line\ncrc ");

    assertThatThrownBy(() -> RocksDbLogStorage.open(directory))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("the log has format 2")
        .hasMessageContaining("a newer version wrote it")
        .matches(UnknownFormatException::isCauseOf);
  }

  @Test
  void refusesADamagedIdentity() throws IOException {
    RocksDbLogStorage.open(directory, B).close();
    Path file = directory.resolve("identity");
    byte[] bytes = Files.readAllBytes(file);
    for (int at = 0; at < bytes.length - 1; at++) {
      byte[] damaged = bytes.clone();
      damaged[at] ^= 2;
      Files.write(file, damaged);
      assertThatThrownBy(() -> RocksDbLogStorage.open(directory, B))
          .as("byte %d", at)
          .isInstanceOf(IOException.class);
    }
    Files.write(file, bytes);
    RocksDbLogStorage.open(directory, B).close();
  }

  @Test
  void refusesADamagedOrMissingMark() throws IOException {
    fill(directory, 3);
    Path file = directory.resolve("acknowledged");
    byte[] bytes = Files.readAllBytes(file);
    for (int at = 0; at < bytes.length; at++) {
      byte[] damaged = bytes.clone();
      damaged[at] ^= 2;
      Files.write(file, damaged);
      assertThatThrownBy(() -> RocksDbLogStorage.open(directory))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("acknowledged is damaged");
    }
    Files.delete(file);
    assertThatThrownBy(() -> RocksDbLogStorage.open(directory))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("acknowledged");
    Files.write(file, bytes);
    verify(directory, 3);
  }

  @Test
  void refusesAndDoesNotChangeTheDirectoryOfAnotherProgram() throws IOException {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("thesis.tex"), "1 Introduction");

    assertThatThrownBy(() -> RocksDbLogStorage.open(directory))
        .isInstanceOf(IOException.class)
        .hasMessage(
            directory + " is neither empty nor a Quorate log directory: it contains thesis.tex");
    assertThat(names()).containsExactly("thesis.tex");
  }

  @Test
  void logsShareTheNativeLibraryWhereItCannotBeDeleted() throws IOException {
    Path packed = Files.writeString(temporary.resolve("packed"), "one build");
    Path first = NativeLibrary.unpackShared(packed.toUri().toURL(), temporary, "a.dll");
    Path again = NativeLibrary.unpackShared(packed.toUri().toURL(), temporary, "a.dll");
    Files.writeString(packed, "another build");
    Path other = NativeLibrary.unpackShared(packed.toUri().toURL(), temporary, "a.dll");

    assertThat(again).isEqualTo(first);
    assertThat(first.resolve("a.dll")).hasContent("one build");
    assertThat(other.resolve("a.dll")).hasContent("another build");
  }

  @Test
  void acceptsTheRootOfAnEmptyFileSystem() throws IOException {
    Files.createDirectories(directory.resolve("lost+found"));
    fill(directory, 3);
    verify(directory, 3);
  }

  @Test
  @DisplayName("the message says that the path is a file")
  void refusesAFile() throws IOException {
    Files.createDirectories(directory.getParent());
    Files.writeString(directory, "no directory");
    assertThatThrownBy(() -> RocksDbLogStorage.open(directory))
        .isInstanceOf(IOException.class)
        .hasMessage("cannot use the directory " + directory + ": " + directory
            + " is not a directory; choose another path");
  }

  @Test
  @DisplayName("the message says that the file system does not allow the directory")
  @EnabledOnOs(OS.LINUX)
  void saysWhyADirectoryCannotBeCreated() {
    assertThatThrownBy(() -> RocksDbLogStorage.open(Path.of("/proc/x")))
        .isInstanceOf(IOException.class)
        .hasMessage("cannot use the directory /proc/x: /proc/x: it cannot be created."
            + " Choose another directory");
  }

  @Test
  @DisplayName("only the owner can read an existing database")
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void restrictsAnExistingDatabase() throws IOException {
    RocksDbLogStorage.open(directory, B).close();
    Path database = directory.resolve("rocksdb");
    Files.setPosixFilePermissions(database, PosixFilePermissions.fromString("rwxr-xr-x"));
    RocksDbLogStorage.open(directory, B).close();
    assertThat(Files.getPosixFilePermissions(database))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  @DisplayName("only the owner can read a new directory")
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void createsPrivateDirectory() throws IOException {
    RocksDbLogStorage.open(directory, B).close();
    assertThat(Files.getPosixFilePermissions(directory))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void continuesAnInterruptedCreation() throws IOException {
    RocksDbLogStorage.open(directory, B).close();
    Files.delete(
        directory.resolve("acknowledged")); // as if the process had died before creating it

    RocksDbLogStorage.open(directory, B).close();
    fill(directory, 3);
    verify(directory, 3);
  }

  @Test
  @DisplayName("a server starts again after a crash while it created the acknowledged mark")
  void startsAfterACrashWhileTheMarkWasCreated() throws IOException {
    RocksDbLogStorage.open(directory, B).close();
    Path file = directory.resolve("acknowledged");
    Files.delete(file);

    // An interrupted thread opens the file but cannot write to it, as if the process had died.
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> AcknowledgedMark.create(file))
        .isInstanceOf(ClosedByInterruptException.class);
    assertThat(Thread.interrupted()).isTrue();

    fill(directory, 3);
    verify(directory, 3);
  }

  @Test
  void refusesWhenTheDatabaseWasRemoved() throws IOException {
    fill(directory, 3);
    Files.move(directory.resolve("rocksdb"), temporary.resolve("elsewhere"));

    assertThatThrownBy(() -> RocksDbLogStorage.open(directory)).isInstanceOf(IOException.class);
  }

  private void edit(String from, String to) throws IOException {
    Path file = directory.resolve("identity");
    Files.writeString(file, Files.readString(file).replace(from, to));
  }

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"identity", "acknowledged", "CURRENT", "MANIFEST-.*", ".*sst", ".*\\.log"})
  void noticesAMissingFileUntilItIsBack(String name) throws IOException {
    fill(directory, 3);
    try (var storage = RocksDbLogStorage.open(directory);
        var all = Files.walk(directory)) {
      Path file = all.filter(Files::isRegularFile)
          .filter(each -> each.getFileName().toString().matches(name))
          .max(Path::compareTo)
          .orElseThrow();
      Path away = Files.move(file, temporary.resolve("away"));
      assertThat(storage.missingFile()).contains(file.toString());
      Files.move(away, file);
      assertThat(storage.missingFile()).isEmpty();
    }
  }

  @Test
  void takesNoCopyForTheOpenWal() throws IOException {
    try (var storage = RocksDbLogStorage.open(directory)) {
      TestLogs.append(storage, 1);
      Path wal = TestLogs.newestWal(directory);
      Files.copy(Files.move(wal, temporary.resolve("away")), wal);
      assertThat(storage.missingFile()).contains(wal.toString());
    }
  }

  @Test
  void missesNoFileThatRocksDbRemovesItself() throws IOException {
    try (var storage = RocksDbLogStorage.open(directory, B, TestLogs.TINY)) {
      for (long index = 1; index <= 600; index++) {
        TestLogs.append(
            storage,
            TestLogs.G,
            new LogEntry(index, 1, EntryKind.COMMAND, Bytes.wrap(new byte[4096])));
        assertThat(storage.missingFile()).isEmpty();
      }
    }
  }
}
