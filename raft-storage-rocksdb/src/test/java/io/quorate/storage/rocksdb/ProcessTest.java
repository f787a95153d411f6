// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.ChildProcess;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Behaviour that only a second process can show. */
@Tag("slow")
class ProcessTest {
  @TempDir
  Path directory;

  @AfterEach
  void leavesNoNativeObjectOpen() {
    assertThat(NativeObjects.open()).isZero();
  }

  @Test
  void keepsAcknowledgedEntriesWhenItIsKilled() throws IOException {
    for (int round = 1; round <= 4; round++) {
      Map<GroupId, EntryId> acknowledged = new HashMap<>();
      try (ChildProcess child = StorageMain.start("", "write", directory, "" + round)) {
        int lines = 0;
        for (String line = child.line(); line != null; line = child.line()) {
          Scanner fields = new Scanner(line);
          GroupId group = new GroupId(fields.nextLong());
          acknowledged.put(group, new EntryId(fields.nextLong(), fields.nextLong()));
          if (++lines == 100 * round) {
            child.kill();
          }
        }
        assertThat(lines).isGreaterThanOrEqualTo(100 * round);
      }
      verify(acknowledged);
    }
  }

  private void verify(Map<GroupId, EntryId> acknowledged) throws IOException {
    try (LogStorage storage = RocksDbLogStorage.open(directory, null, TestLogs.TINY)) {
      for (Map.Entry<GroupId, EntryId> one : acknowledged.entrySet()) {
        long last = one.getValue().index();
        long term = one.getValue().term();
        RecoveredLog log = storage.recover(one.getKey()).orElseThrow();
        // The child's last write may be durable although the child did not report it. This write
        // may have removed entries.
        assertThat(log.hardState().term()).isBetween(term, term + 1);
        assertThat(log.lastIndex()).isGreaterThanOrEqualTo(last - 5);
        if (log.lastIndex() == last) {
          assertThat(LogOutline.termAt(log, last)).isBetween(term, term + 1);
        }
        assertThat(storage.entries(one.getKey(), 1, log.lastIndex(), Long.MAX_VALUE))
            .hasSize((int) log.lastIndex());
      }
    }
  }

  @Test
  @DisplayName("killed processes leave only one copy of the native library, beside the log")
  void leavesOneNativeLibraryWhenItIsKilled(@TempDir Path temporary) throws IOException {
    String setting = "export JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=" + temporary;
    List<FileTime> written = new ArrayList<>();
    for (int round = 1; round <= 2; round++) {
      try (ChildProcess child = StorageMain.start(setting, "write", directory, "1")) {
        assertThat(child.line()).isNotNull();
        child.kill();
      }
      assertThat(temporary).isEmptyDirectory();
      written.add(Files.getLastModifiedTime(nativeLibrary()));
    }
    assertThat(written.get(1)).isEqualTo(written.get(0));

    // A power failure can leave a file without its content.
    Files.write(nativeLibrary(), new byte[100]);
    try (ChildProcess child = StorageMain.start(setting, "open", directory)) {
      assertThat(child.line()).isEqualTo("done");
    }
    assertThat(nativeLibrary()).isNotEmptyFile();
  }

  private Path nativeLibrary() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      List<Path> found =
          files.filter(file -> file.toString().contains("rocksdbjni")).toList();
      assertThat(found).hasSize(1);
      return found.get(0);
    }
  }

  @Test
  @DisplayName("the message names the directory if the native library does not fit")
  @DisabledOnOs(OS.WINDOWS)
  void namesTheDirectoryWithoutSpaceForTheNativeLibrary() throws IOException {
    try (ChildProcess child = StorageMain.start("ulimit -f 2000", "open", directory)) {
      assertThat(child.line())
          .startsWith("failed: cannot unpack RocksDB's native library into " + directory + ": ");
    }
    assertThat(directory.toFile().list()).noneMatch(name -> name.contains("rocksdbjni"));
  }

  @Test
  @DisplayName("large entries do not use up the direct memory with -XX:+DisableExplicitGC")
  void writesLargeEntriesWithLittleDirectMemory() throws IOException {
    // With such a large heap, no garbage collection frees direct buffers.
    String setting = "export JAVA_TOOL_OPTIONS='-XX:+DisableExplicitGC"
        + " -XX:MaxDirectMemorySize=16m -Xmx640m -Xmn400m'";
    try (ChildProcess child = StorageMain.start(setting, "large", directory)) {
      assertThat(child.line()).isEqualTo("done");
    }
  }

  @Test
  void refusesASecondProcess() throws IOException {
    try (LogStorage storage = RocksDbLogStorage.open(directory);
        ChildProcess child = StorageMain.start("", "open", directory)) {
      assertThat(child.line())
          .isEqualTo("failed: " + directory + " is in use by another process (id "
              + ProcessHandle.current().pid() + "): stop that process first");
      TestLogs.append(storage, 1);

      // A refused opening in this process must not release the lock that keeps other processes out.
      assertThatThrownBy(() -> RocksDbLogStorage.open(directory)).isInstanceOf(IOException.class);
      try (ChildProcess second = StorageMain.start("", "open", directory)) {
        assertThat(second.line()).contains("is in use by another process");
      }
    }
    try (ChildProcess child = StorageMain.start("", "open", directory)) {
      assertThat(child.line()).isEqualTo("done");
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void refusesAllWritesAfterTheDiskWasFull() throws IOException {
    int acknowledged = 0;
    int refused = 0;
    // The limit for the size of a file, in blocks of 512 bytes, simulates a full disk.
    try (ChildProcess child = StorageMain.start("ulimit -f 50000", "fill", directory)) {
      String line;
      while ((line = child.line()) != null && !line.startsWith("failed") && !line.equals("done")) {
        if (line.startsWith("acknowledged ")) {
          assertThat(refused).as(line).isZero();
          acknowledged++;
        } else {
          assertThat(line).startsWith("refused ");
          refused++;
        }
      }
      assertThat(line).startsWith("failed: the log storage").contains("stopped");
    }
    assertThat(acknowledged).isBetween(1, 199);
    assertThat(refused).isEqualTo(200 - acknowledged);
    try (LogStorage storage = RocksDbLogStorage.open(directory)) {
      long last = storage.recover(TestLogs.G).orElseThrow().lastIndex();
      assertThat(last).isBetween((long) acknowledged, acknowledged + 1L);
    }
  }
}
