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
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A log with so little memory that it writes its index files in parts. */
@Tag("slow")
class IndexPartsTest {
  private static final SegmentSize SIZE = new SegmentSize(64 << 10, true);
  private static final List<GroupId> GROUPS =
      LongStream.range(0, 4).mapToObj(GroupId::new).toList();

  private final SplittableRandom random = new SplittableRandom(1);
  private final BusyGroups groups = new BusyGroups(GROUPS.size());
  private FaultyDisk disk = new FaultyDisk(random);
  private SegmentLog log = open();

  IndexPartsTest() throws IOException {}

  private SegmentLog open() throws IOException {
    SegmentLog opened = SegmentLog.openUnverified(disk.start(), SIZE, random);
    opened.limitIndex(0);
    return opened;
  }

  /** Returns batches with truncations. Each begins a page, so the parts fill quickly. */
  private List<List<LogWrite>> batches(int rounds) {
    List<List<LogWrite>> batches = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      IntStream.range(0, 3).forEach(turn -> batches.add(groups.turn()));
      batches.add(List.of(groups.truncate(0, 2), groups.truncate(1, 1)));
    }
    return batches;
  }

  private void write(int rounds) throws IOException {
    for (List<LogWrite> batch : batches(rounds)) {
      log.write(batch);
    }
  }

  private String firstFile() {
    return BusyGroups.segments(disk).stream()
        .filter(segment -> segment.number() == 1)
        .findAny()
        .orElseThrow()
        .indexFile();
  }

  private int parts() {
    FaultyContent file = disk.files().getOrDefault(firstFile(), new FaultyContent());
    return new String(file.bytes(), StandardCharsets.ISO_8859_1).split("QSX2", -1).length - 1;
  }

  @Test
  @DisplayName("reads of the newest segment combine its parts with the rest in memory")
  void newestSegment() throws IOException {
    for (int round = 0; round < 12; round++) {
      write(1);
      groups.verifyCheaply(log, disk);
    }
    assertThat(parts()).isGreaterThan(1);
    log = open();
    assertThat(parts()).isZero();
    write(8);
    groups.verifyCheaply(log, disk);
  }

  @Test
  @DisplayName("whichever byte of a part is damaged, all entries are right")
  void damage() throws IOException {
    write(12);
    FaultyContent file = disk.file(firstFile());
    for (int offset = 0; offset < file.bytes().length; offset++) {
      file.damage(offset, 1 << offset % 8);
      groups.verify(log, Long.MAX_VALUE);
      file.damage(offset, 1 << offset % 8); // This flips the bit back.
    }
  }

  @Test
  @DisplayName("a file that is deleted between two parts is built again, also in parts")
  void deletedFile() throws IOException {
    write(7);
    assertThat(disk.files().remove(firstFile())).isNotNull();
    groups.verify(log, 500);
    write(12);
    groups.verifyCheaply(log, disk);
    assertThat(parts()).isGreaterThan(2);
  }

  @Test
  @DisplayName("the extents stay in memory while descriptors or space are lacking")
  void lacks() throws IOException {
    write(5);
    disk.lackDescriptors(() -> true);
    write(5);
    disk.lackDescriptors(() -> false);
    groups.verifyCheaply(log, disk);
    disk.limitFreeBytes(SIZE.bytes() / 2);
    write(3);
    groups.verifyCheaply(log, disk);
    assertThat(parts()).isEqualTo(1);
    disk.limitFreeBytes(Long.MAX_VALUE);
    write(6);
    assertThat(parts()).isGreaterThan(1);
    groups.verifyCheaply(log, disk);
  }

  @Test
  @DisplayName("the power may fail at each step while the log writes parts and completes the file")
  void powerFailures() throws IOException {
    List<List<LogWrite>> batches = batches(17);
    boolean hasCrashed = true;
    for (int operations = 0; hasCrashed; operations++) {
      disk = new FaultyDisk(random);
      log = open();
      disk.crashAfter(operations);
      ModelLog acknowledged = ModelLog.EMPTY;
      ModelLog attempted = acknowledged;
      try {
        for (List<LogWrite> batch : batches) {
          attempted = acknowledged.after(batch);
          log.write(batch);
          acknowledged = attempted;
        }
        hasCrashed = false;
        assertThat(parts()).isGreaterThan(2);
      } catch (Crash _) {
        // The recovery must find everything.
      }
      disk.losePower();
      log = open();
      assertThat(attempted.isIn(log, GROUPS) || acknowledged.isIn(log, GROUPS)).isTrue();
    }
  }

  @Test
  @DisplayName("the power may fail at each step while a read builds the parts")
  void powerFailuresOfScan() throws IOException {
    write(19);
    boolean hasCrashed = true;
    for (int operations = 0; hasCrashed; operations++) {
      disk.files().remove(firstFile());
      log = open();
      disk.crashAfter(operations);
      try {
        groups.verify(log, Long.MAX_VALUE);
        hasCrashed = false;
      } catch (Crash _) {
        // The next process must find everything.
      }
      disk.losePower();
      log = open();
      groups.verifyCheaply(log, disk);
    }
  }
}
