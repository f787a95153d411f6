// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A snapshot that frees many segments at once. */
@Tag("slow")
class DeletionPaceTest {
  private static final int SEGMENT = 8 << 10;

  private final SplittableRandom random = new SplittableRandom(1);
  private final BusyGroups groups = new BusyGroups(1);
  private final FaultyDisk disk = new FaultyDisk(random);
  private SegmentLog log = SegmentLog.open(disk.start(), SEGMENT, random);

  DeletionPaceTest() throws IOException {}

  private void freeThirtySegments() throws IOException {
    for (int i = 0; i <= 30; i++) {
      log.write(List.of(groups.append(0, SEGMENT * 3 / 4)));
    }
    log.write(List.of(groups.compact(0, 1)));
  }

  private int files() {
    return BusyGroups.segments(disk).size();
  }

  @Test
  @DisplayName("each write deletes one file, and an idle log deletes the rest")
  void oneAtATime() throws IOException {
    freeThirtySegments();
    int before = files();
    assertThat(before).isGreaterThan(25);
    groups.write(log, 3);
    assertThat(files()).isEqualTo(before - 3);
    for (int steps = 0; log.reclaimSpace(); steps++) {
      assertThat(steps).isLessThan(30);
    }
    assertThat(files()).isLessThan(9);
  }

  @Test
  @DisplayName("files that wait for their deletion do not make a disk full")
  void shortSpace() throws IOException {
    freeThirtySegments();
    disk.limitTotalBytes(disk.usedBytes());
    assertThat(log.spareBytes()).isGreaterThan(15L * SEGMENT);
    log.write(List.of(groups.append(0, SEGMENT)));
    log.write(List.of(groups.append(0, SEGMENT)));
    assertThat(log.hasRoom()).isTrue();
    assertThat(files()).isLessThan(9);
  }

  @Test
  @DisplayName("after a power failure between two deletions, the next process deletes the rest")
  void powerFailures() throws IOException {
    for (int deletions = 0; deletions < 25; deletions++) {
      freeThirtySegments();
      groups.write(log, deletions);
      disk.losePower();
      log = SegmentLog.open(disk.start(), SEGMENT, random);
      groups.verify(log, Long.MAX_VALUE);
      assertThat(files()).isLessThan(10);
    }
  }
}
