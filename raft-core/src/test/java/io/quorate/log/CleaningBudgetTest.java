// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.SnapshotPolicy;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.trigger.SnapshotStagger;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The copies and the size of the files of busy groups. */
@Tag("slow")
class CleaningBudgetTest {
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
          .isLessThan(10 * groups.liveBytes() + 11 * SEGMENT);
    }
    disk.losePower();
    groups.verify(SegmentLog.open(disk.start(), SEGMENT), Long.MAX_VALUE);
  }

  @Test
  @DisplayName("a busy group that never compacts is copied once the files exceed their budget")
  void beyondBudget() throws IOException {
    int segment = 32 << 10;
    FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
    SegmentLog log = SegmentLog.open(disk.start(), segment);
    BusyGroups groups = new BusyGroups(2);
    for (int step = 0; step < 1_500; step++) {
      log.write(List.of(groups.append(0, segment / 5)));
      log.write(groups.turn());
      log.write(List.of(groups.compact(0, 1)));
      assertThat(disk.usedBytes()).isLessThan(10 * groups.liveBytes() + 11L * segment);
    }
    groups.verify(log, Long.MAX_VALUE);
  }

  @Test
  @DisplayName("a tiny log with an entry in each segment does not use the budget of a busy one")
  void tinyLog() throws IOException {
    int segment = 32 << 10;
    FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
    SegmentLog log = SegmentLog.open(disk.start(), segment);
    BusyGroups groups = new BusyGroups(2);
    for (int step = 0; step < 100; step++) {
      log.write(List.of(groups.append(0, segment * 3 / 4), groups.append(1, 20)));
      if (step >= 20) {
        log.write(List.of(groups.compact(0, 20)));
      }
      assertThat(disk.usedBytes()).isLessThan(30L * segment);
    }
    groups.verify(log, Long.MAX_VALUE);
  }

  @Test
  @DisplayName("100 busy groups with the default policy cause no copies")
  void defaultPolicy() throws IOException {
    assertThat(readBytesOfBusyGroups(30_000_000, 5)).isZero();
  }

  @Test
  @DisplayName("the smallest disk of the manual never gets full under 100 busy groups")
  void smallestDisk() throws IOException {
    assertThat(readBytesOfBusyGroups(16_000_000, 3)).as("bytes of the copies").isPositive();
  }

  /**
   * Returns the bytes that the cleaner reads, with a hundredth of the commands and of all limits.
   *
   * @param diskFactor size of the disk, as a multiple of the logs that the triggers allow
   */
  private static long readBytesOfBusyGroups(int total, int diskFactor) throws IOException {
    int scale = 100;
    SplittableRandom random = new SplittableRandom(1);
    FaultyDisk disk = new FaultyDisk(random);
    long logBytes = SnapshotPolicy.DEFAULT.everyEntries() * (100 + 96);
    disk.limitTotalBytes((diskFactor * 100L * logBytes + (700 << 20)) / scale);
    // Smaller segments would allow so few positions that the log had to merge.
    SegmentLog log = SegmentLog.open(disk.start(), 6 * SEGMENT, random);
    BusyGroups groups = new BusyGroups(100);
    long[] interval = new long[100];
    long[] untilSnapshot = new long[100];
    for (int group = 0; group < 100; group++) {
      GroupId id = new GroupId(group);
      long cycle = SnapshotStagger.of(SnapshotPolicy.DEFAULT, id).everyEntries() / scale;
      double phase = SnapshotStagger.phase(id, NodeId.of("n1"), ClusterConfiguration.EMPTY);
      interval[group] = cycle;
      untilSnapshot[group] = (long) (cycle * (phase < 0.5 ? 1 + phase : phase));
    }
    long atStart = disk.readBytes();
    int trailing = (int) (SnapshotPolicy.DEFAULT.trailingEntries() / scale);
    for (int commands = 0; commands < total / scale; ) {
      List<LogWrite> batch = new ArrayList<>();
      for (; batch.size() < 2_000; commands++) {
        int group = random.nextInt(100);
        batch.add(groups.append(group, 100));
        if (--untilSnapshot[group] == 0) {
          untilSnapshot[group] = interval[group];
          batch.add(groups.compact(group, trailing));
        }
      }
      log.write(batch);
      log.reclaimSpace();
      assertThat(log.hasRoom()).as("room after %s commands", commands).isTrue();
    }
    assertThat(disk.usedBytes()).isLessThan(6 * groups.liveBytes());
    long readBytes = disk.readBytes() - atStart;
    groups.verify(log, Long.MAX_VALUE);
    return readBytes;
  }
}
