// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.fill;
import static io.quorate.log.TestLogs.moveBase;
import static io.quorate.log.TestLogs.verify;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.DirectoryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log on a real disk whose files or threads others meddle with. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "open files cannot be moved")
class DirectoryChangesTest {
  private static final int SEGMENT_BYTES = 1_024;

  private final Path directory;
  private final Path elsewhere;

  DirectoryChangesTest(@TempDir Path root) {
    directory = root.resolve("log");
    elsewhere = root.resolve("elsewhere");
  }

  private SegmentLog open() throws IOException {
    return SegmentLog.open(DirectoryFiles.open(directory, () -> 0), SEGMENT_BYTES);
  }

  /** Returns the spare file and the rescue file, and then the segments in order. */
  private List<Path> segments() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
    }
  }

  @Test
  @DisplayName("a log says that its directory is gone, and loses nothing if it comes back")
  void movedDirectory() throws IOException {
    try (SegmentLog storage = open()) {
      fill(storage, 1, 2);
      assertThat(storage.missingFile()).isEmpty();
      Files.move(directory, elsewhere);
      fill(storage, 3, 15);
      assertThat(storage.reclaimSpace()).isFalse();
      assertThat(storage.missingFile()).get().asString().startsWith(directory.toString());
      Files.move(elsewhere, directory);
      assertThat(storage.missingFile()).isEmpty();
      fill(storage, 16, 17);
    }
    try (SegmentLog storage = open()) {
      verify(storage, 1, 17);
    }
  }

  @Test
  @DisplayName("a copy of the directory is not the log")
  void replacedDirectory() throws IOException {
    try (SegmentLog storage = open()) {
      Files.move(directory, elsewhere);
      Files.createDirectory(directory);
      try (Stream<Path> files = Files.list(elsewhere)) {
        for (Path file : files.toList()) {
          Files.copy(file, directory.resolve(file.getFileName()));
        }
      }
      assertThat(storage.missingFile()).isPresent();
    }
  }

  @ParameterizedTest(name = "newest: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("a deleted segment is missing until the log no longer needs its entries")
  void deletedSegment(boolean isNewest) throws IOException {
    try (SegmentLog storage = open()) {
      fill(storage, 1, 12);
      Path deleted = segments().get(isNewest ? segments().size() - 1 : 2);
      Files.delete(deleted);
      assertThat(storage.missingFile()).contains(deleted.toString());
      storage.write(List.of(moveBase(12)));
      assertThat(storage.missingFile()).isEmpty();
      fill(storage, 13, 14);
    }
    try (SegmentLog storage = open()) {
      verify(storage, 13, 14);
    }
  }

  @Test
  @DisplayName("a copy of the newest segment does not get the writes, so the segment is missing")
  void replacedSegment() throws IOException {
    try (SegmentLog storage = open()) {
      fill(storage, 1, 2);
      Path replaced = segments().getLast();
      Files.move(Files.copy(replaced, elsewhere), replaced, StandardCopyOption.REPLACE_EXISTING);
      assertThat(storage.missingFile()).contains(replaced.toString());
      fill(storage, 3, 15);
      assertThat(storage.missingFile()).contains(replaced.toString());
      storage.write(List.of(moveBase(15)));
      assertThat(storage.missingFile()).isEmpty();
    }
  }

  @Test
  @DisplayName("nobody misses a free file")
  void deletedSpareFile() throws IOException {
    try (SegmentLog storage = open()) {
      Files.delete(segments().get(0));
      assertThat(storage.missingFile()).isEmpty();
      fill(storage, 1, 10);
      storage.write(List.of(moveBase(9)));
      fill(storage, 11, 20);
      verify(storage, 10, 20);
    }
  }

  @Test
  @DisplayName("interrupts at any time fail no read and no write")
  void interrupts() throws IOException {
    Thread writer = Thread.currentThread();
    AtomicBoolean isDone = new AtomicBoolean();
    Thread interrupter = new Thread(() -> {
      do {
        writer.interrupt();
        LockSupport.parkNanos(1_000);
      } while (!isDone.get());
    });
    try (SegmentLog storage = open()) {
      interrupter.start();
      try {
        fill(storage, 1, 30);
        verify(storage, 1, 30);
      } finally {
        isDone.set(true);
        while (interrupter.isAlive()) {
          Thread.onSpinWait();
        }
        assertThat(Thread.interrupted()).isTrue();
      }
    }
    try (SegmentLog storage = open()) {
      verify(storage, 1, 30);
    }
  }
}
