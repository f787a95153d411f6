// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.log.FaultyDisk.Crash;
import io.quorate.log.files.SegmentName;
import io.quorate.model.GroupId;
import io.quorate.spi.CorruptLogException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The index files make reads cheap, and nothing else depends on them. */
@Tag("slow")
class IndexFilesTest {
  private static final int GROUPS = 10;
  private static final SegmentSize SIZE = new SegmentSize(32 << 10, true);

  private final SplittableRandom random = new SplittableRandom(1);
  private final FaultyDisk disk = new FaultyDisk(random);
  private final BusyGroups groups = new BusyGroups(GROUPS);
  private SegmentLog log = SegmentLog.openUnverified(disk.start(), SIZE, random);

  IndexFilesTest() throws IOException {
    // The first segment has several records for some indexes, and only the last one is right.
    groups.write(log, 4);
    log.write(List.of(groups.truncate(0, 3), groups.truncate(1, 1)));
    groups.write(log, 2);
    log.write(List.of(groups.truncate(0, 2)));
    groups.write(log, 30);
  }

  private void restart() throws IOException {
    log = SegmentLog.openUnverified(disk.start(), SIZE, random);
  }

  private List<SegmentName> indexed() {
    return SegmentName.ofIndexFiles(List.copyOf(disk.files().keySet()));
  }

  private void deleteIndexFiles() {
    indexed().forEach(segment -> disk.files().remove(segment.indexFile()));
  }

  @Test
  @DisplayName("whichever byte of an index file is damaged, all entries are right")
  @Tag("thorough")
  void damage() throws IOException {
    String name = indexed().get(0).indexFile();
    FaultyContent intact = disk.file(name).copy();
    for (int offset = 0; offset < intact.bytes().length; offset++) {
      FaultyContent damaged = intact.copy();
      damaged.damage(offset, 1 << offset % 8);
      disk.files().put(name, damaged);
      restart();
      groups.verifyCheaply(log, disk);
    }
  }

  @Test
  @DisplayName("a read replaces a file that is missing, empty or that of another segment")
  void wrongFiles() throws IOException {
    List<SegmentName> all = indexed();
    assertThat(all).hasSize(3);
    byte[] first = disk.file(all.get(0).indexFile()).bytes();
    disk.files().put(all.get(0).indexFile(), disk.file(all.get(1).indexFile()).copy());
    disk.files().put(all.get(1).indexFile(), new FaultyContent());
    disk.files().remove(all.get(2).indexFile());
    groups.verifyCheaply(log, disk);
    assertThat(indexed()).isEqualTo(all);
    assertThat(disk.file(all.get(0).indexFile()).bytes()).isEqualTo(first);
  }

  @Test
  @DisplayName("a stale file, which ends before a truncation, gives no removed entry")
  void staleFile() throws IOException {
    FaultyContent segment = disk.file(indexed().get(0).toString());
    int offset = offsetOf("<0/2/2>", segment);
    deleteIndexFiles();
    restart();
    segment.damage(offset, 1);
    assertThat(log.entries(new GroupId(2), 4, 4, 1)).hasSize(1);
    assertThat(indexed()).hasSize(1);
    segment.damage(offset, 1); // This flips the bit back.

    groups.verify(log, 1);
    restart();
    groups.verifyCheaply(log, disk);
  }

  private static int offsetOf(String text, FaultyContent file) {
    return new String(file.bytes(), StandardCharsets.ISO_8859_1).indexOf(text);
  }

  @Test
  @DisplayName("a damaged entry is named, and does not hide the entries of other groups")
  void damagedEntry() throws IOException {
    FaultyContent segment = disk.file(indexed().get(0).toString());
    segment.damage(offsetOf("<5/2/1>", segment), 1);
    assertThatThrownBy(() -> groups.verify(log, 5, Long.MAX_VALUE))
        .isInstanceOf(CorruptLogException.class)
        .hasMessageStartingWith("group 5, index 2: ");
    groups.verify(log, 6, Long.MAX_VALUE);
  }

  @Test
  @DisplayName("the power may fail at each step while reads build the files")
  void powerFailures() throws IOException {
    boolean hasCrashed = true;
    for (int operations = 0; hasCrashed; operations++) {
      deleteIndexFiles();
      restart();
      disk.crashAfter(operations);
      try {
        groups.verify(log, 0, Long.MAX_VALUE);
        hasCrashed = false;
      } catch (Crash _) {
        // The next process must find everything.
      }
      disk.losePower();
      restart();
      groups.verifyCheaply(log, disk);
    }
  }

  @Test
  @DisplayName("on a full disk, the index stays in memory until there is room")
  void fullDisk() throws IOException {
    SegmentName lost = indexed().get(0);
    disk.files().remove(lost.indexFile());
    restart();
    disk.limitFreeBytes(0);
    groups.verifyCheaply(log, disk);
    assertThat(indexed()).doesNotContain(lost);

    disk.limitFreeBytes(Long.MAX_VALUE);
    groups.write(log, 10);
    assertThat(indexed()).contains(lost);
  }

  @Test
  @DisplayName("a lack of descriptors for the index neither fails a write nor lasts")
  void noDescriptors() throws IOException {
    for (int failing = 1; failing <= 8; failing++) {
      AtomicInteger left = new AtomicInteger(failing);
      disk.lackDescriptors(() -> left.decrementAndGet() == 0);
      groups.write(log, 10);
      disk.lackDescriptors(() -> false);
      groups.verifyCheaply(log, disk);
    }
  }

  @Test
  @DisplayName("a read without a descriptor for the index file scans once, and keeps that file")
  void noDescriptorToRead() throws IOException {
    List<SegmentName> all = indexed();
    AtomicInteger openings = new AtomicInteger();
    disk.lackDescriptors(() -> openings.incrementAndGet() > 1);
    long before = disk.readBytes();
    assertThat(log.entries(new GroupId(2), 4, 4, 1)).hasSize(1);
    assertThat(disk.readBytes() - before).isLessThan(SIZE.bytes());
    assertThat(indexed()).isEqualTo(all);
  }

  @Test
  @DisplayName("a file goes with its segment, or at the next start")
  void deletion() throws IOException {
    groups.write(log, 30);
    SegmentName first = indexed().get(0);
    FaultyContent content = disk.file(first.indexFile());
    log.write(
        IntStream.range(0, GROUPS).mapToObj(group -> groups.compact(group, 1)).toList());
    assertThat(indexed()).hasSizeLessThan(3).doesNotContain(first);

    disk.files().put(first.indexFile(), content);
    restart();
    assertThat(indexed()).doesNotContain(first);
  }
}
