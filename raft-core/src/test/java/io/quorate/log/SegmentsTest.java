// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.G;
import static io.quorate.log.TestLogs.append;
import static io.quorate.log.TestLogs.entry;
import static io.quorate.log.TestLogs.fill;
import static io.quorate.log.TestLogs.moveBase;
import static io.quorate.log.TestLogs.verify;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that a log needs while it grows and loses its first entries. */
@Tag("slow")
class SegmentsTest {
  private static final int SEGMENT_BYTES = 4_096;

  private final FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));

  private SegmentLog open() throws IOException {
    return SegmentLog.open(disk.start(), SEGMENT_BYTES);
  }

  /** Writes entries and removes most of them, again and again. Returns the last index. */
  private long useManySegments(SegmentLog storage, long last) throws IOException {
    long next = last + 1;
    for (int round = 0; round < 50; round++) {
      fill(storage, next, next + 49);
      next += 50;
      storage.write(List.of(moveBase(next - 10)));
      assertThat(disk.files()).hasSizeLessThan(20);
    }
    return next - 1;
  }

  @Test
  void usesFilesAgain() throws IOException {
    long last;
    try (SegmentLog storage = open()) {
      last = useManySegments(storage, 0);
    }
    try (SegmentLog storage = open()) {
      verify(storage, last - 8, last);
      last = useManySegments(storage, last);
      verify(storage, last - 8, last);
    }
    assertThat(disk.files().values())
        .allMatch(content -> content.bytes().length <= SEGMENT_BYTES / 4 * 5);
  }

  @Test
  void groupsThatRarelyWriteDoNotKeepTheSegmentsOfOthers() throws IOException {
    GroupId idle = new GroupId(1);
    GroupId slow = new GroupId(2);
    List<LogEntry> entries = List.of(entry(1), entry(2), entry(3));
    long last = 0;
    try (SegmentLog storage = open()) {
      storage.write(List.of(new LogWrite(idle, null, null, 0, entries)));
      for (LogEntry entry : entries) {
        storage.write(List.of(new LogWrite(slow, null, null, 0, List.of(entry))));
        last = useManySegments(storage, last);
      }
    }
    try (SegmentLog storage = open()) {
      assertThat(storage.entries(idle, 1, 3, Long.MAX_VALUE)).isEqualTo(entries);
      assertThat(storage.entries(slow, 1, 3, Long.MAX_VALUE)).isEqualTo(entries);
    }
  }

  @Test
  void removingAGroupFreesItsSegments() throws IOException {
    GroupId other = new GroupId(1);
    try (SegmentLog storage = open()) {
      fill(storage, 1, 500);
      storage.write(List.of(new LogWrite(other, null, null, 0, List.of(entry(1)))));
      assertThat(disk.files()).hasSizeGreaterThan(10);

      storage.remove(G);
      while (storage.reclaimSpace()) {
        // Each call deletes a file.
      }

      assertThat(disk.files()).hasSizeLessThan(10);
    }
    try (SegmentLog storage = open()) {
      assertThat(storage.groups()).containsExactly(other);
      fill(storage, 1, 5);
      verify(storage, 1, 5);
    }
  }

  @Test
  void damagedEntriesOfAGroupDoNotStopTheWritesOfOthers() throws IOException {
    GroupId idle = new GroupId(1);
    try (SegmentLog storage = open()) {
      storage.write(List.of(new LogWrite(idle, null, null, 0, List.of(entry(1)))));
      damage("<payload 1>");
      fill(storage, 1, 300);
      assertThat(disk.files()).hasSizeGreaterThan(5);
      verify(storage, 1, 300);
    }
  }

  private void damage(String text) {
    for (FaultyContent file : disk.files().values()) {
      int offset = new String(file.bytes(), StandardCharsets.ISO_8859_1).indexOf(text);
      if (offset >= 0) {
        file.damage(offset, 1);
      }
    }
  }

  @Test
  void acceptsAWriteThatIsLargerThanASegment() throws IOException {
    LogEntry[] entries = new LogEntry[1_000];
    for (int i = 0; i < entries.length; i++) {
      entries[i] = entry(i + 1);
    }
    try (SegmentLog storage = open()) {
      storage.write(List.of(append(entries)));
      fill(storage, 1_001, 1_010);
    }
    try (SegmentLog storage = open()) {
      verify(storage, 1, 1_010);
      useManySegments(storage, 1_010);
    }
    assertThat(disk.files().values())
        .allMatch(content -> content.bytes().length <= SEGMENT_BYTES / 4 * 5);
  }

  @Test
  void interruptedThreadsCanUseTheLog(@TempDir Path directory) throws IOException {
    Thread.currentThread().interrupt();
    try (SegmentLog storage = SegmentLog.open(directory)) {
      fill(storage, 1, 3);
      assertThat(storage.entries(G, 1, 3, Long.MAX_VALUE)).hasSize(3);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void closingDoesNotWaitForeverForADiskThatHangs() throws Exception {
    CountDownLatch hangs = new CountDownLatch(1);
    CountDownLatch continues = new CountDownLatch(1);
    SegmentLog storage = open();
    disk.onNextSync(() -> {
      hangs.countDown();
      continues.await();
    });
    CompletableFuture<Void> write = CompletableFuture.runAsync(() -> {
      try {
        fill(storage, 1, 1);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
    hangs.await();

    assertThatThrownBy(() -> storage.close(Duration.ofMillis(10)))
        .hasMessageContaining("a write has not ended");

    continues.countDown();
    write.join();
    storage.close();
    try (SegmentLog again = open()) {
      verify(again, 1, 1);
    }
  }
}
