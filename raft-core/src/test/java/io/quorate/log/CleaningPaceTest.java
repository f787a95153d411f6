// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.SegmentName;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The size of the files while the live bytes fall. */
@Tag("slow")
class CleaningPaceTest {
  private static final int SEGMENT = 512 << 10;
  private static final int GROUPS = 20;
  private static final int INTERVAL = 400;
  private static final int TURNS_IN_BATCH = 15;

  private static List<LogWrite> batch(BusyGroups groups, int commandBytes) {
    return IntStream.range(0, TURNS_IN_BATCH * GROUPS)
        .mapToObj(write -> groups.append(write % GROUPS, commandBytes))
        .toList();
  }

  @Test
  @DisplayName("the files keep their bound while one busy group after the other takes a snapshot")
  void waveOfSnapshots() throws IOException {
    FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
    SegmentLog log = SegmentLog.open(disk.start(), SEGMENT);
    BusyGroups groups = new BusyGroups(GROUPS);
    for (int step = 1; step <= INTERVAL * 5 / 4; step++) {
      log.write(batch(groups, 100));
      for (int group = 0; group < GROUPS; group++) {
        // The default policy spreads the snapshots over a quarter of the interval.
        if (step == INTERVAL - group * 7 % GROUPS * INTERVAL / 4 / GROUPS) {
          log.write(List.of(groups.compact(group, TURNS_IN_BATCH * INTERVAL / 10)));
        }
      }
      assertThat(disk.usedBytes())
          .as("step %s", step)
          .isLessThan(4 * groups.liveBytes() + 11 * SEGMENT);
    }
    disk.losePower();
    groups.verify(SegmentLog.open(disk.start(), SEGMENT), Long.MAX_VALUE);
  }

  @Test
  @DisplayName("the cleaner leaves busy groups alone whose snapshots free the segments in time")
  void evenSnapshots() throws IOException {
    FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
    SegmentLog log = SegmentLog.open(disk.start(), SEGMENT);
    BusyGroups groups = new BusyGroups(GROUPS);
    for (int step = 1; step <= 300; step++) {
      log.write(batch(groups, 300));
      if (step > 10 && step % 5 == 0) {
        log.write(List.of(groups.compact(step / 5 % GROUPS, 10 * TURNS_IN_BATCH)));
      }
    }
    assertThat(disk.readBytes()).as("bytes that the cleaner has read").isLessThan(SEGMENT);
  }

  @Test
  @DisplayName("a large write waits only for a bounded number of reads of scattered entries")
  void largeWrite() throws IOException {
    FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
    SegmentLog log = SegmentLog.open(disk.start(), 4 * SEGMENT);
    BusyGroups groups = new BusyGroups(100);
    groups.write(log, 400);
    SegmentName first = BusyGroups.segments(disk).get(1);
    for (int write = 0; BusyGroups.segments(disk).contains(first); write++) {
      assertThat(write).as("writes until the copies have freed the segment").isLessThan(60);
      long before = disk.reads();
      log.write(List.of(groups.append(0, 3 * SEGMENT), groups.append(0, 100)));
      assertThat(disk.reads() - before).isLessThan(6_000);
      log.write(List.of(groups.compact(0, 1)));
    }
    disk.losePower();
    groups.verify(SegmentLog.open(disk.start(), 4 * SEGMENT), Long.MAX_VALUE);
  }
}
