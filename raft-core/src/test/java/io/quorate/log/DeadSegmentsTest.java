// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.CheckedLog.LARGE;
import static io.quorate.log.CheckedLog.SEGMENT;
import static io.quorate.log.CheckedLog.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.SegmentName;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A log frees its dead segments on a disk that another program has filled. */
@Tag("slow")
class DeadSegmentsTest {
  private static final int RESERVE = 3 * SEGMENT;

  private static void grow(CheckedLog log) throws IOException {
    log.append(LARGE, 10, SEGMENT * 3 / 4);
  }

  /** Leaves so much space, and writes until the log has noticed it. */
  private static void fillDisk(CheckedLog log, long leftBytes) throws IOException {
    log.disk.limitTotalBytes(log.disk.usedBytes() + leftBytes);
    while (log.storage().hasRoom()) {
      log.append(LARGE, 1, 100);
    }
  }

  private static void assertResumes(CheckedLog log) throws IOException {
    log.reclaim();
    // A disk with room keeps five free files.
    assertThat(log.disk.usedBytes()).isLessThan(6 * SEGMENT);
    assertThat(log.storage().hasRoom()).isTrue();
  }

  @ParameterizedTest(name = "{0} bytes left, restart: {1}, deletion: {2}")
  @CsvSource({
    "0, false, false",
    "0, true, false",
    "0, false, true",
    "0, true, true",
    "30000, false, false",
    "30000, true, true"
  })
  @DisplayName("a log without entries shrinks and resumes, each time that its disk is full")
  void shrinks(long leftBytes, boolean restarts, boolean deletes) throws IOException {
    CheckedLog log = new CheckedLog(1);
    log.disk.reserve(RESERVE);
    for (int time = 0; time < 3; time++) {
      log.disk.limitTotalBytes(Long.MAX_VALUE);
      grow(log);
      fillDisk(log, leftBytes);
      if (restarts) {
        log.recover();
      }
      if (deletes) {
        log.remove(LARGE);
      } else {
        log.compact(LARGE, log.last(LARGE));
      }
      assertResumes(log);
      assertThat(log.disk.usedBytes()).isLessThan(SEGMENT);
    }
    log.recover();
  }

  @Test
  @DisplayName("the log goes on shrinking while the other program takes what it frees")
  void hungryProgram() throws IOException {
    CheckedLog log = new CheckedLog(1);
    grow(log);
    for (int base = 3; base < 10; base += 3) {
      fillDisk(log, 0);
      long before = log.disk.usedBytes();
      log.compact(LARGE, base);
      log.reclaim();
      assertThat(log.disk.usedBytes()).isLessThan(before - SEGMENT);
    }
    log.recover();
  }

  @Test
  @DisplayName("writes that exceed the spare file take the rescue file, and the power may fail")
  void lastResort() throws IOException {
    crashWithoutSpace(log -> {
      assertThat(BusyGroups.segments(log.disk)).anyMatch(file -> file.number() == 0);
      log.append(LARGE, 10, 10);
      assertThat(BusyGroups.segments(log.disk)).noneMatch(file -> file.number() == 0);
    });
  }

  @Test
  @DisplayName("the reserve does not block the copy of a log with an entry in each segment")
  void copiesIntoReserve() throws IOException {
    CheckedLog log = new CheckedLog(1);
    log.disk.reserve(RESERVE);
    for (int segment = 0; segment < 10; segment++) {
      log.append(LARGE, 1, SEGMENT * 3 / 4);
      log.append(SMALL, 1, 10);
    }
    fillDisk(log, SEGMENT);
    log.remove(LARGE);
    assertResumes(log);
    log.recover();
  }

  @Test
  @DisplayName("a large copy that gains little leaves the reserve to the snapshot")
  void leavesReserve() throws IOException {
    CheckedLog log = new CheckedLog(1);
    log.disk.reserve(12 * SEGMENT);
    grow(log);
    fillDisk(log, 13 * SEGMENT);
    long before = log.disk.usedBytes();
    for (int step = 0; step < 20; step++) {
      log.storage().reclaimSpace();
      assertThat(log.disk.usedBytes()).isLessThan(before + SEGMENT);
    }
  }

  @Test
  @DisplayName("without any space, the log frees the segments behind an idle group")
  void freesGaps() throws IOException {
    CheckedLog log = new CheckedLog(1);
    log.append(SMALL, 1, 10);
    grow(log);
    fillDisk(log, 0);
    log.remove(LARGE);
    assertResumes(log);
    log.recover();
  }

  @Test
  @DisplayName("a log without spare files, as an older release leaves it, uses the reserve")
  void withoutSpareFiles() throws IOException {
    CheckedLog log = new CheckedLog(1);
    grow(log);
    FaultyDisk disk = copyWithoutSpareFiles(log);
    disk.reserve(RESERVE);
    disk.limitTotalBytes(disk.usedBytes() + SEGMENT / 8);
    SegmentLog upgraded = SegmentLog.open(disk.start(), SEGMENT);
    upgraded.remove(LARGE);
    assertThat(upgraded.hasRoom()).isTrue();
  }

  private static FaultyDisk copyWithoutSpareFiles(CheckedLog log) {
    log.disk.files().keySet().removeIf(name -> name.startsWith("0".repeat(16)));
    return FaultyDisk.with(log.disk.files(), new SplittableRandom(1));
  }

  @Test
  @DisplayName("an empty log that had no space for a new segment tries again without a write")
  void spaceComesLater() throws IOException {
    CheckedLog log = new CheckedLog(1);
    log.append(LARGE, 1, SEGMENT * 3 / 4);
    log.compact(LARGE, 1);
    FaultyDisk disk = copyWithoutSpareFiles(log);
    disk.limitTotalBytes(disk.usedBytes());
    SegmentLog upgraded = SegmentLog.open(disk.start(), SEGMENT);
    upgraded.reclaimSpace();

    disk.limitTotalBytes(disk.usedBytes() + 2 * SEGMENT);
    assertThat(upgraded.hasRoom()).isFalse();
    upgraded.reclaimSpace();

    assertThat(upgraded.hasRoom()).isTrue();
  }

  @Test
  @DisplayName("a full disk gets back the space of both files for a state that has shrunk")
  void stateShrinks() throws IOException {
    CheckedLog.crashEverywhere(
        log -> {
          grow(log);
          log.setStateBytes(SMALL, SEGMENT / 4);
          log.append(LARGE, 1, SEGMENT / 64);
          log.remove(SMALL);
          log.append(LARGE, 1, SEGMENT / 64);
        },
        log -> {
          fillDisk(log, SEGMENT / 2);
          log.reclaim();
        },
        log -> {
          log.reclaim();
          assertThat(spareBytes(log)).isLessThan(SEGMENT / 4);
        });
  }

  private static long spareBytes(CheckedLog log) {
    return BusyGroups.segments(log.disk).stream()
        .filter(file -> file.number() == 0)
        .map(SegmentName::toString)
        .mapToLong(name -> log.disk.file(name).bytes().length)
        .sum();
  }

  @Test
  @DisplayName("a full log deletes an outgrown rescue file, once a segment has space without it")
  void stateGrows() throws IOException {
    CheckedLog log = new CheckedLog(1);
    outgrowRescueFile(log);
    long before = spareBytes(log);
    log.reclaim();
    assertThat(spareBytes(log)).isEqualTo(before);

    log.disk.limitTotalBytes(log.disk.usedBytes() + SEGMENT * 3 / 2);
    log.reclaim();

    assertThat(spareBytes(log)).isLessThan(before - SEGMENT / 8);
    log.recover();
  }

  private static void outgrowRescueFile(CheckedLog log) throws IOException {
    grow(log);
    log.setStateBytes(SMALL, SEGMENT / 16);
    fillDisk(log, SEGMENT);
    log.setStateBytes(SMALL, SEGMENT / 2);
  }

  @Test
  @DisplayName("the power may fail at each step during and after the deletion of that file")
  void powerFailsInDeletion() throws IOException {
    CheckedLog.crashEverywhere(
        log -> {
          outgrowRescueFile(log);
          log.disk.limitTotalBytes(log.disk.usedBytes() + SEGMENT * 3 / 2);
        },
        log -> {
          long before = spareBytes(log);
          log.reclaim();
          assertThat(spareBytes(log)).isLessThan(before - SEGMENT / 8);
          log.compact(LARGE, 5);
          log.reclaim();
        },
        log -> {
          log.remove(LARGE);
          log.reclaim();
          assertThat(log.hasFirstSegment()).isFalse();
          assertThat(log.storage().hasRoom()).isTrue();
        });
  }

  @Test
  @DisplayName("an empty log takes its rescue file once descriptors are free again")
  void descriptorsComeLater() throws IOException {
    for (int granted = 0; granted < 6; granted++) {
      CheckedLog log = new CheckedLog(1);
      log.append(LARGE, 1, SEGMENT * 3 / 4);
      log.compact(LARGE, 1);
      log.disk.files().remove(BusyGroups.segments(log.disk).get(0).toString());
      FaultyDisk disk = FaultyDisk.with(log.disk.files(), new SplittableRandom(1));
      disk.limitTotalBytes(disk.usedBytes());
      SegmentLog full = SegmentLog.open(disk.start(), SEGMENT);
      int[] left = {granted};
      disk.lackDescriptors(() -> left[0]-- <= 0);
      full.reclaimSpace();

      disk.lackDescriptors(() -> false);
      full.reclaimSpace();

      assertThat(BusyGroups.segments(disk)).anyMatch(file -> file.number() == 2);
    }
  }

  @Test
  @DisplayName("the power may fail at each step while the rescue file is created")
  void powerFailsInCreation() throws IOException {
    CheckedLog.crashEverywhere(log -> {}, log -> log.append(LARGE, 2, SEGMENT * 3 / 4), log -> {
      grow(log);
      fillDisk(log, 0);
      log.remove(LARGE);
      assertResumes(log);
    });
  }

  @Test
  @DisplayName("the power may fail at each step while the rescue file is used and replaced")
  void powerFailsInUse() throws IOException {
    crashWithoutSpace(log -> {
      log.compact(LARGE, 5);
      log.remove(LARGE);
      log.reclaim();
    });
  }

  /** A start after a torn write needs a further file, so it gets a small part of the reserve. */
  private static void crashWithoutSpace(CheckedLog.Steps steps) throws IOException {
    CheckedLog.crashEverywhere(
        log -> {
          log.disk.reserve(RESERVE);
          grow(log);
        },
        log -> {
          long total = log.disk.usedBytes();
          try {
            fillDisk(log, 0);
            steps.run(log);
          } finally {
            log.disk.limitTotalBytes(total + SEGMENT / 4);
          }
        },
        log -> {
          log.remove(LARGE);
          assertResumes(log);
        });
  }
}
