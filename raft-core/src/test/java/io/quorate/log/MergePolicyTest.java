// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.FaultyDisk.Crash;
import io.quorate.model.GroupId;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Groups that take no snapshots, and have one small entry in each segment. */
@Tag("slow")
class MergePolicyTest {
  private static final SegmentSize SIZE = new SegmentSize(64 << 10, true);
  private static final int COUNT = 12;
  private static final List<GroupId> GROUPS =
      LongStream.range(0, COUNT).mapToObj(GroupId::new).toList();

  /** Number of segments after which the index has reached its limit of 16 positions a group. */
  private static final int SEGMENTS_TO_LIMIT = 16;

  private final SplittableRandom random = new SplittableRandom(1);
  private final BusyGroups groups = new BusyGroups(COUNT);
  private FaultyDisk disk = new FaultyDisk(random);
  private SegmentLog log = SegmentLog.openUnverified(disk.start(), SIZE, random);
  private ModelLog acknowledged = ModelLog.EMPTY;
  private ModelLog attempted = ModelLog.EMPTY;

  MergePolicyTest() throws IOException {}

  private void write(List<LogWrite> batch) throws IOException {
    attempted = acknowledged.after(batch);
    log.write(batch);
    acknowledged = attempted;
  }

  /** Fills a segment. The entry of group 0 takes most of it, so that no cut is due. */
  private void fillSegment() throws IOException {
    List<LogWrite> batch = new ArrayList<>(List.of(groups.append(0, 50 << 10)));
    for (int group = 1; group < COUNT; group++) {
      batch.add(groups.append(group, 100));
    }
    write(batch);
  }

  private void fillSegments(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      fillSegment();
    }
  }

  private void recover() throws IOException {
    disk.losePower();
    log = SegmentLog.openUnverified(disk.start(), SIZE, random);
    log.verify();
    if (attempted.isIn(log, GROUPS)) {
      acknowledged = attempted;
    }
    assertThat(acknowledged.isIn(log, GROUPS)).isTrue();
  }

  private long filesWith(String text) {
    return disk.files().values().stream()
        .filter(file -> new String(file.bytes(), StandardCharsets.ISO_8859_1).contains(text))
        .count();
  }

  @Test
  @DisplayName("the index stays at its limit, and a merge does not copy the large entries")
  void boundsIndex() throws IOException {
    fillSegments(SEGMENTS_TO_LIMIT);
    long atLimit = BusyGroups.stateBytes(disk);
    for (int segment = 0; segment < 40; segment++) {
      fillSegment();
      // The header names each segment, which needs 16 bytes.
      assertThat(BusyGroups.stateBytes(disk))
          .isLessThan(atLimit + 16L * BusyGroups.segments(disk).size() + 2 * 20 * COUNT);
    }
    assertThat(filesWith("<0/1/1>")).isEqualTo(1);
    assertThat(filesWith("<1/1/1>")).as("a merged entry is not copied again").isEqualTo(2);
    recover();
  }

  @Test
  @DisplayName("a merge does not take the last space of a disk")
  void shortSpace() throws IOException {
    for (int segment = 0; segment < SEGMENTS_TO_LIMIT + 4; segment++) {
      disk.limitFreeBytes(4 * SIZE.bytes());
      fillSegment();
    }
    assertThat(log.reclaimSpace()).isFalse();
    assertThat(filesWith("<1/1/1>")).isEqualTo(1);
  }

  @Test
  @DisplayName("the power may fail at each step of a merge whose groups change their logs")
  void powerFailures() throws IOException {
    // The first entries are too large for a merge, so the copies begin in the middle of the logs.
    for (int group = 1; group < COUNT; group++) {
      write(List.of(groups.append(group, 4_000)));
    }
    fillSegments(SEGMENTS_TO_LIMIT - 1);
    // Each truncation adds a position. They begin no segment, so only the next step starts a cycle.
    for (int group = 1; group <= 2; group++) {
      write(List.of(groups.append(group, 20)));
      write(List.of(groups.truncate(group, 1)));
    }
    assertThat(filesWith("<1/2/1>")).isEqualTo(1);
    Map<String, FaultyContent> image = new TreeMap<>(disk.files());
    ModelLog before = acknowledged;
    List<LogWrite> changes = List.of(
        groups.append(1, 20),
        groups.truncate(1, 13),
        groups.compact(2, 5),
        groups.truncate(3, 15),
        groups.append(1, 20));
    int operations = 0;
    for (boolean hasCrashed = true; hasCrashed; operations++) {
      disk = FaultyDisk.with(image, random);
      log = SegmentLog.openUnverified(disk.start(), SIZE, random);
      acknowledged = before;
      attempted = before;
      disk.crashAfter(operations);
      try {
        for (LogWrite change : changes) {
          log.reclaimSpace();
          write(List.of(change));
        }
        for (int steps = 0; log.reclaimSpace(); steps++) {
          assertThat(steps).isLessThan(100);
        }
        hasCrashed = false;
      } catch (Crash _) {
        // The recovery must find everything.
      }
      recover();
    }
    assertThat(filesWith("<1/2/1>")).isEqualTo(2);
    assertThat(filesWith("<1/1/1>")).isEqualTo(1);
  }
}
