// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.CheckedLog.LARGE;
import static io.quorate.log.CheckedLog.SEGMENT;
import static io.quorate.log.CheckedLog.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.DirectoryFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The groups write while another thread reads a piece for the cleaner. */
@Tag("slow")
class CleanerReadsTest {
  private static void beginCycle(CheckedLog log) throws IOException {
    log.append(SMALL, 4, 10);
    log.append(LARGE, 5, SEGMENT * 3 / 4);
    log.compact(LARGE, 5);
    assertThat(log.storage().reclaimSpace()).isTrue();
  }

  enum Change {
    APPEND,
    TRUNCATE,
    TRUNCATE_APPENDED,
    COMPACT,
    COMPACT_ALL,
    RECREATE
  }

  private static void change(CheckedLog log, Change change) throws IOException {
    switch (change) {
      case APPEND -> log.append(SMALL, 3, 10);
      case TRUNCATE -> log.replace(SMALL, 2);
      case TRUNCATE_APPENDED -> {
        log.append(SMALL, 2, 10);
        log.replace(SMALL, 6);
      }
      case COMPACT -> log.compact(SMALL, 2);
      case COMPACT_ALL -> log.compact(SMALL, 4);
      case RECREATE -> {
        log.remove(SMALL);
        log.append(SMALL, 4, 10);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a log may change before or after the read of its piece, and the power may fail")
  void changes(Change change) throws IOException {
    for (boolean readsFirst : List.of(true, false)) {
      CheckedLog.crashEverywhere(
          CleanerReadsTest::beginCycle,
          log -> {
            if (readsFirst) {
              assertThat(log.runRead()).isTrue();
            }
            change(log, change);
            log.reclaim();
            assertFirstSegmentIsFree(log);
          },
          log -> {});
    }
  }

  /** A free file keeps its name until a new segment uses it. */
  private static void assertFirstSegmentIsFree(CheckedLog log) throws IOException {
    log.append(LARGE, 4, SEGMENT * 3 / 4);
    assertThat(log.hasFirstSegment()).isFalse();
  }

  @Test
  @DisplayName("the writer reads nothing, although the copied group appends during every read")
  void growingLog() throws IOException {
    CheckedLog log = new CheckedLog(1);
    beginCycle(log);
    for (int pieces = 0; pieces == 0 || log.runRead(); pieces++) {
      assertThat(pieces).isLessThan(10);
      long before = log.disk.reads();
      log.append(SMALL, 3, 10);
      log.storage().reclaimSpace();
      log.storage().reclaimSpace();
      assertThat(log.disk.reads()).isEqualTo(before);
    }
    assertFirstSegmentIsFree(log);
    log.recover();
  }

  @Test
  @DisplayName(
      "the files keep their bound if the writes are large and each read ends a write later")
  void largeWrites() throws IOException {
    // Smaller segments would make each piece larger than its limit.
    int segment = 512 << 10;
    FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
    Queue<Runnable> reads = new ArrayDeque<>();
    SegmentLog log = SegmentLog.openUnverified(
        disk.start(), SegmentSize.of(segment), new SplittableRandom(1), reads::add);
    BusyGroups groups = new BusyGroups(2);
    for (int write = 0; write < 60; write++) {
      log.write(Stream.generate(() -> groups.append(1, segment / 100)).limit(20).toList());
    }
    for (int write = 0; write < 400; write++) {
      log.write(List.of(groups.append(0, segment / 5), groups.append(0, 20), groups.compact(0, 1)));
      Optional.ofNullable(reads.poll()).ifPresent(Runnable::run);
      assertThat(disk.usedBytes()).isLessThan((4L * 12 + 11) * segment);
    }
    groups.verify(log, Long.MAX_VALUE);
  }

  @Test
  @DisplayName("the writer reads a late piece itself only when space gets short")
  void lateRead() throws IOException {
    CheckedLog log = new CheckedLog(1);
    beginCycle(log);
    log.disk.limitTotalBytes(20 * SEGMENT);
    long before = log.disk.reads();
    for (int write = 0; write < 100; write++) {
      log.append(LARGE, 1, SEGMENT / 5);
      log.compact(LARGE, log.last(LARGE));
      assertThat(log.storage().hasRoom()).isTrue();
      if (log.disk.reads() > before) {
        assertThat(write).isGreaterThan(40);
        assertFirstSegmentIsFree(log);
        log.recover();
        return;
      }
    }
    throw new AssertionError("the cleaner has read nothing");
  }

  @Test
  @DisplayName("a read that has failed is tried again, but not by the writer")
  void failedRead() throws IOException {
    CheckedLog log = new CheckedLog(1);
    beginCycle(log);
    String name = BusyGroups.segments(log.disk).stream()
        .filter(segment -> segment.number() == 1)
        .findAny()
        .orElseThrow()
        .toString();
    FaultyContent first = log.disk.file(name);
    int offset = new String(first.bytes(), StandardCharsets.ISO_8859_1).indexOf("<1>");
    first.damage(offset, 1);
    assertThat(log.runRead()).isTrue();
    long before = log.disk.reads();
    for (int step = 0; step < 30; step++) {
      log.storage().reclaimSpace();
    }
    assertThat(log.disk.reads()).isEqualTo(before);

    first.damage(offset, 1); // This flips the bit back.
    log.reclaim();
    assertFirstSegmentIsFree(log);
    log.recover();
  }

  @Test
  @DisplayName("a real thread copies logs that grow and are truncated meanwhile")
  void realThread(@TempDir Path directory) throws IOException {
    BusyGroups groups = new BusyGroups(5);
    try (SegmentLog log = SegmentLog.openUnverified(
        DirectoryFiles.open(directory, () -> 0),
        SegmentSize.of(SEGMENT),
        new SplittableRandom(1),
        new CleanerThread())) {
      groups.write(log, 3);
      for (int turn = 0; turn < 40; turn++) {
        log.write(groups.turn());
        log.write(List.of(
            groups.append(0, SEGMENT * 3 / 4),
            groups.compact(0, 1),
            groups.truncate(1 + turn % 4, 2)));
      }
      while (log.reclaimSpace()) {
        Thread.onSpinWait();
      }
    }
    assertThat(directory.toFile().list()).hasSizeLessThan(30);
    try (SegmentLog log = SegmentLog.open(DirectoryFiles.open(directory, () -> 0), SEGMENT)) {
      groups.verify(log, Long.MAX_VALUE);
    }
  }
}
