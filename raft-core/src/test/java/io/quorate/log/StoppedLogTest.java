// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.G;
import static io.quorate.log.TestLogs.entry;
import static io.quorate.log.TestLogs.fill;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.log.files.DirectoryFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class StoppedLogTest {
  @TempDir
  private Path directory;

  private SegmentLog open() throws IOException {
    return SegmentLog.open(DirectoryFiles.open(directory, () -> 0), 2_048);
  }

  private Map<String, String> contents() throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        String name = String.valueOf(file.getFileName());
        contents.put(name, Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }

  @Test
  void readsAllEntriesAndChangesNoFile() throws IOException {
    try (SegmentLog log = open()) {
      fill(log, 1, 40);
      assertThatThrownBy(() -> StoppedLog.open(directory)).hasMessageContaining("in use");
    }
    Map<String, String> before = contents();
    try (StoppedLog log = StoppedLog.open(directory)) {
      assertThat(log.groups()).containsExactly(G);
      assertThat(log.log(G).orElseThrow().lastIndex()).isEqualTo(40);
      assertThat(log.entries(G, 1, 40, Long.MAX_VALUE)).hasSize(40).contains(entry(17));
      assertThat(log.verify()).isEmpty();
      assertThatThrownBy(this::open).hasMessageContaining("in use");
    }
    assertThat(contents()).isEqualTo(before);
  }

  @Test
  void findsOneDamageInEachFile() throws IOException {
    try (SegmentLog log = open()) {
      fill(log, 1, 40);
    }
    damage("<payload 3>");
    damage("<payload 20>");
    try (StoppedLog log = StoppedLog.open(directory)) {
      List<IOException> found = log.verify();
      assertThat(found).hasSize(2);
      assertThat(found.get(0)).hasMessageStartingWith("group 7, index 3: " + directory);
      assertThat(found.get(1)).hasMessageStartingWith("group 7, index 20: " + directory);
    }
    damage("<payload 40>");
    assertThatThrownBy(() -> StoppedLog.open(directory)).hasMessageContaining("index 40");
  }

  @Test
  void refusesADirectoryWithoutALog() throws IOException {
    assertThatThrownBy(() -> StoppedLog.open(directory)).hasMessageContaining("contains no log");
    assertThat(contents()).isEmpty();
  }

  /** Changes one byte of the newest file that contains this text. */
  private void damage(String text) throws IOException {
    for (Map.Entry<String, String> file : contents().entrySet()) {
      int at = file.getValue().lastIndexOf(text);
      if (at >= 0) {
        byte[] bytes = file.getValue().getBytes(StandardCharsets.ISO_8859_1);
        bytes[at] ^= 1;
        Files.write(directory.resolve(file.getKey()), bytes);
        return;
      }
    }
    throw new AssertionError(text);
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void readsALogWhoseLockFileCannotBeWritten() throws IOException {
    open().close();
    Path lock = directory.resolve("lock");
    // Permissions do not stop root, but nobody can create or write the file in these two cases.
    Files.delete(lock);
    Files.createSymbolicLink(lock, directory.resolve("absent/lock"));
    try (StoppedLog log = StoppedLog.open(directory)) {
      assertThat(log.verify()).isEmpty();
    }
    Files.delete(lock);
    Files.createDirectory(lock);
    try (StoppedLog log = StoppedLog.open(directory)) {
      assertThat(log.verify()).isEmpty();
      assertThatThrownBy(this::open).hasMessageContaining("in use");
    }
  }
}
