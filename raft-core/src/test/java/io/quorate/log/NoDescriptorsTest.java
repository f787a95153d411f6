// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.entry;
import static io.quorate.log.TestLogs.fill;
import static io.quorate.log.TestLogs.moveBase;
import static io.quorate.log.TestLogs.verify;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.GroupId;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A log in a process that has no free file descriptors. */
@Tag("slow")
class NoDescriptorsTest {
  private static final int SEGMENT_BYTES = 4 << 10;
  private static final GroupId IDLE = new GroupId(1);

  private final FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));

  @Test
  @DisplayName("F16: the log stays in its file, and has no room until it can open the next one")
  void pauses() throws IOException {
    try (SegmentLog log = SegmentLog.open(disk.start(), SEGMENT_BYTES)) {
      disk.lackDescriptors(() -> true);
      fill(log, 1, 100);
      log.reclaimSpace();
      assertThat(log.hasRoom()).isFalse();

      disk.lackDescriptors(() -> false);
      log.reclaimSpace();
      assertThat(log.hasRoom()).isTrue();
      verify(log, 1, 100);
    }
  }

  @Test
  @DisplayName("a failed sync of the next file's name stays final")
  void failedSync() throws IOException {
    try (SegmentLog log = SegmentLog.open(disk.start(), SEGMENT_BYTES)) {
      disk.lackDescriptors(() -> true);
      fill(log, 1, 100);
      disk.lackDescriptors(() -> false);
      disk.failSyncAfter(0);

      assertThatThrownBy(log::reclaimSpace).hasMessageContaining("the sync failed");
      assertThatThrownBy(() -> fill(log, 101, 101)).hasMessageContaining("stopped");
    }
  }

  @Test
  @DisplayName("the verification of older files waits, and finds no damage")
  void verification() throws IOException {
    try (SegmentLog log = SegmentLog.open(disk.start(), SEGMENT_BYTES)) {
      fill(log, 1, 100);
    }
    try (SegmentLog log = SegmentLog.open(disk.start(), SEGMENT_BYTES)) {
      AtomicInteger openings = new AtomicInteger();
      disk.lackDescriptors(() -> openings.incrementAndGet() == 2);
      log.verify();

      assertThat(openings).hasValueGreaterThan(2);
      verify(log, 1, 100);
    }
  }

  @Test
  @DisplayName("whichever openings fail, writes and the cleaner go on, and a crash loses nothing")
  void anyOpening() throws IOException {
    for (int seed = 0; seed < 40; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      FaultyDisk faulty = new FaultyDisk(random);
      SegmentLog log = SegmentLog.open(faulty.start(), SEGMENT_BYTES);
      log.write(List.of(new LogWrite(IDLE, null, null, 0, List.of(entry(1)))));
      double share = random.nextDouble();
      faulty.lackDescriptors(() -> random.nextDouble() < share);
      int last = random.nextInt(100, 500);
      for (int index = 1; index <= last; index++) {
        fill(log, index, index);
        if (index % 20 == 0) {
          log.write(List.of(moveBase(index - 10)));
          log.reclaimSpace();
        }
      }
      faulty.lackDescriptors(() -> false);
      if (seed % 2 == 0) {
        for (int step = 0; step < 20; step++) {
          log.reclaimSpace();
        }
        assertThat(log.hasRoom()).as("room in seed %d", seed).isTrue();
        assertThat(faulty.files()).as("files in seed %d", seed).hasSizeLessThan(12);
      }
      faulty.losePower();
      try (SegmentLog next = SegmentLog.open(faulty.start(), SEGMENT_BYTES)) {
        next.verify();
        verify(next, last - 9, last);
        assertThat(next.entries(IDLE, 1, 1, 100)).containsExactly(entry(1));
      }
    }
  }
}
