// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.log.FaultyDisk.Crash;
import io.quorate.log.files.DirectoryFiles;
import io.quorate.log.files.SegmentName;
import io.quorate.log.format.StoredRecord;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The size of a log in which some groups write much less than others. */
@Tag("slow")
class LogCleanerTest {
  private static final int SEGMENT = 64 << 10;
  private static final int ENTRY = SEGMENT / 16;
  private static final GroupId BUSY = new GroupId(0);
  private static final GroupId IDLE = new GroupId(1);
  private static final List<GroupId> GROUPS =
      LongStream.range(0, 30).mapToObj(GroupId::new).toList();

  private final SplittableRandom random = new SplittableRandom(1);
  private FaultyDisk disk = new FaultyDisk(random);
  private SegmentLog storage = SegmentLog.open(disk.start(), SEGMENT, random);
  private ModelLog acknowledged = ModelLog.EMPTY;
  private ModelLog attempted = ModelLog.EMPTY;
  private long term = 1;

  LogCleanerTest() throws IOException {}

  private void write(LogWrite write) throws IOException {
    attempted = acknowledged.after(List.of(write));
    storage.write(List.of(write));
    acknowledged = attempted;
  }

  private long last(GroupId group) {
    ModelLog.Group log = acknowledged.groups().get(group);
    return log == null ? 0 : log.outline().lastIndex();
  }

  private void append(GroupId group, int entries, int bytes) throws IOException {
    for (int i = 0; i < entries; i++) {
      write(new LogWrite(group, null, null, 0, List.of(entry(group, last(group) + 1, bytes))));
    }
  }

  private LogEntry entry(GroupId group, long index, int bytes) {
    String text = "<" + group.value() + "/" + index + "/" + term + ">";
    return new LogEntry(index, term, EntryKind.COMMAND, Bytes.utf8(text + " ".repeat(bytes)));
  }

  private void compact(GroupId group, long index) throws IOException {
    EntryId base = storage.entries(group, index, index, 0).get(0).id();
    write(LogWrite.base(group, new SnapshotMetadata(base, ClusterConfiguration.EMPTY, 0)));
  }

  /** Lets the busy group write about one segment, and remove it again. */
  private void churn() throws IOException {
    append(BUSY, 14, ENTRY);
    compact(BUSY, last(BUSY) - 1);
  }

  private void reclaim() throws IOException {
    for (int steps = 0; storage.reclaimSpace(); steps++) {
      assertThat(steps).isLessThan(1_000);
    }
  }

  /** Cuts the power, opens the log, and verifies all files and entries. */
  private void recover() throws IOException {
    disk.losePower();
    storage = SegmentLog.open(disk.start(), SEGMENT, random);
    if (attempted.isIn(storage, GROUPS)) {
      acknowledged = attempted;
    }
    assertThat(acknowledged.isIn(storage, GROUPS)).isTrue();
  }

  private int formatOfNewestSegment() {
    List<SegmentName> all = SegmentName.among(List.copyOf(disk.files().keySet()));
    byte[] newest = disk.file(all.getLast().toString()).bytes();
    return ByteBuffer.wrap(newest).getInt(StoredRecord.HEADER_BYTES);
  }

  @ParameterizedTest(name = "{0} groups with {1} entries")
  @CsvSource({"1, 5", "1, 64", "25, 3"})
  @DisplayName("idle groups do not keep the segments of a busy one")
  void idleGroups(int groups, int entries) throws IOException {
    for (GroupId group : GROUPS.subList(1, 1 + groups)) {
      append(group, entries, ENTRY);
    }
    for (int cycle = 0; cycle < 40; cycle++) {
      churn();
      assertThat(disk.usedBytes()).isLessThan(4L * groups * entries * ENTRY + 8 * SEGMENT);
      assertThat(formatOfNewestSegment()).isEqualTo(3);
    }
    recover();
  }

  @Test
  @DisplayName("a slow group with an entry in each segment does not keep these segments")
  void slowGroup() throws IOException {
    for (int cycle = 1; cycle <= 40; cycle++) {
      append(IDLE, 1, ENTRY);
      churn();
      assertThat(disk.usedBytes()).isLessThan(8L * cycle * ENTRY + 8 * SEGMENT);
      if (cycle % 20 == 0) {
        recover();
      }
    }
  }

  @Test
  @DisplayName("large entries that a group has removed do not count for its small ones")
  void onceLarge() throws IOException {
    append(IDLE, 40, SEGMENT / 2);
    compact(IDLE, 40);
    append(IDLE, 40, 1);
    recover();
    for (int cycle = 0; cycle < 30; cycle++) {
      churn();
    }
    assertThat(disk.usedBytes()).isLessThan(11 * SEGMENT);
  }

  @Test
  @DisplayName("the log shrinks after a snapshot although nobody writes any more")
  void withoutWrites() throws IOException {
    append(IDLE, 20, ENTRY);
    append(BUSY, 400, ENTRY);
    compact(BUSY, 400);
    assertThat(disk.usedBytes()).isGreaterThan(25 * SEGMENT);
    reclaim();
    assertThat(disk.usedBytes()).isLessThan(10 * SEGMENT);
    recover();
  }

  @Test
  @DisplayName("the cleaner copies small pieces between writes, and large ones on an idle log")
  void smallPiecesBetweenWrites(@TempDir Path directory) throws IOException {
    // A piece consists of whole runs of entries, which are larger than the pieces of small
    // segments.
    try (SegmentLog log = SegmentLog.open(DirectoryFiles.open(directory, () -> 0), 4 << 20)) {
      storage = log;
      write(new LogWrite(
          IDLE,
          null,
          null,
          0,
          LongStream.rangeClosed(1, 100)
              .mapToObj(index -> entry(IDLE, index, ENTRY))
              .toList()));
      append(BUSY, 16, 1 << 20);
      compact(BUSY, 16);
      int atFirst = entriesOfIdleGroup(directory);
      log.reclaimSpace();
      int afterBusyStep = entriesOfIdleGroup(directory);
      log.reclaimSpace();
      int afterIdleStep = entriesOfIdleGroup(directory);
      append(BUSY, 1, 1);
      int afterWrite = entriesOfIdleGroup(directory);

      assertThat(List.of(afterBusyStep - atFirst, afterWrite - afterIdleStep))
          .allSatisfy(
              copied -> assertThat(copied).isBetween(1, (afterIdleStep - afterBusyStep) / 4));
    }
  }

  /** Begins a cycle that copies 128 entries, and then deletes files. */
  private void beginCycle() throws IOException {
    append(IDLE, 128, ENTRY);
    append(BUSY, 12, SEGMENT * 7 / 8);
    compact(BUSY, 12);
    assertThat(storage.reclaimSpace()).isTrue();
  }

  /** Returns the number of entries that a group writes until the log shrinks. */
  private int writesDuringCycle(GroupId group) throws IOException {
    int writes = 0;
    for (long before = 0; disk.usedBytes() >= before && writes < 300; writes++) {
      before = disk.usedBytes();
      append(group, 1, ENTRY);
      assertThat(storage.hasRoom()).isTrue();
    }
    recover();
    return writes;
  }

  @ParameterizedTest(name = "space for {0} segments")
  @CsvSource({"1000, 100, 128", "28, 50, 100", "14, 24, 32"})
  @DisplayName("a round copies one byte for each written one, and four once space is short")
  void pace(int freeSegments, int minWrites, int maxWrites) throws IOException {
    beginCycle();
    disk.limitTotalBytes(disk.usedBytes() + (long) freeSegments * SEGMENT);
    assertThat(writesDuringCycle(BUSY)).isBetween(minWrites, maxWrites);
  }

  @Test
  @DisplayName("a round overtakes a log that grows as fast as its copy")
  void growingLog() throws IOException {
    beginCycle();
    assertThat(writesDuringCycle(IDLE)).isBetween(128, 128 * 3 / 2);
  }

  @Test
  @DisplayName("a step adds no copy while the writes keep a round going")
  void stepsBetweenWrites() throws IOException {
    beginCycle();
    append(BUSY, 1, ENTRY);
    long before = disk.usedBytes();
    assertThat(storage.reclaimSpace()).isTrue();
    assertThat(disk.usedBytes()).isEqualTo(before);
    storage.reclaimSpace();
    assertThat(disk.usedBytes()).isGreaterThan(before);
  }

  @Test
  @DisplayName("over several rounds, the log stays below four times its entries and 11 segments")
  void sizeBound(@TempDir Path directory) throws IOException {
    // Unlike the small segments of the other tests, these are filled well by the pieces of a copy.
    int segment = 8 * SEGMENT;
    long live = 16L * segment;
    long peak = 0;
    try (SegmentLog log = SegmentLog.open(DirectoryFiles.open(directory, () -> 0), segment)) {
      storage = log;
      append(IDLE, 16 * 16, segment / 16);
      for (int cycle = 0; cycle < 80; cycle++) {
        append(BUSY, 16, segment / 16);
        compact(BUSY, last(BUSY));
        try (Stream<Path> files = Files.list(directory)) {
          peak = Math.max(peak, files.mapToLong(file -> file.toFile().length()).sum());
        }
      }
      assertThat(acknowledged.isIn(log, GROUPS)).isTrue();
    }
    assertThat(peak).isBetween(3 * live, 4 * live + 11L * segment);
  }

  @Test
  @DisplayName("a read opens a file once for all its runs")
  void opensOnce() throws IOException {
    append(IDLE, 14, ENTRY);
    AtomicInteger opened = new AtomicInteger();
    disk.lackDescriptors(() -> opened.incrementAndGet() > 1);
    assertThat(storage.entries(IDLE, 1, 14, Long.MAX_VALUE)).hasSize(14);
  }

  @Test
  @DisplayName("a read goes on in the copy if a round ends during it")
  void readDuringCopy() throws IOException {
    beginCycle();
    List<LogEntry> expected = storage.entries(IDLE, 1, 128, Long.MAX_VALUE);
    AtomicInteger opened = new AtomicInteger();
    disk.lackDescriptors(() -> {
      if (opened.incrementAndGet() == 2) {
        assertThatCode(this::reclaim).doesNotThrowAnyException();
      }
      return false;
    });
    assertThat(storage.entries(IDLE, 1, 128, Long.MAX_VALUE)).isEqualTo(expected);
    assertThat(storage.reclaimSpace()).isFalse();
  }

  private static int entriesOfIdleGroup(Path directory) throws IOException {
    int entries = 0;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        for (int at = content.indexOf("<1/"); at >= 0; at = content.indexOf("<1/", at + 1)) {
          entries++;
        }
      }
    }
    return entries;
  }

  @Test
  @DisplayName("a round that has freed nothing is repeated if entries were removed during it")
  void removalDuringFutileCycle() throws IOException {
    append(IDLE, 20, ENTRY);
    append(BUSY, 100, ENTRY);
    compact(BUSY, 100);
    assertThat(storage.reclaimSpace()).as("the round has begun").isTrue();
    // The cycle ends with this batch. The copy begins before the entry, and so keeps its segment.
    LogEntry large = entry(BUSY, 101, 20 * SEGMENT);
    storage.write(List.of(
        new LogWrite(BUSY, null, null, 0, List.of(large)),
        LogWrite.base(BUSY, new SnapshotMetadata(large.id(), ClusterConfiguration.EMPTY, 0))));
    reclaim();
    assertThat(disk.usedBytes()).isLessThan(10 * SEGMENT);
  }

  /** Copies a log while its group appends, truncates and removes entries. */
  private void changeDuringCopy() throws IOException {
    storage.reclaimSpace();
    append(IDLE, 1, 10);
    storage.reclaimSpace();
    compact(IDLE, 1);
    storage.reclaimSpace();
    storage.reclaimSpace();
    term++;
    write(new LogWrite(IDLE, null, null, 4, List.of(entry(IDLE, 4, 10))));
    storage.reclaimSpace();
    append(IDLE, 2, 10);
    reclaim();
    // The copy of an entry that has not changed is in a later file.
    assertThat(filesWith("<1/3/1>")).hasSize(2);
  }

  private List<FaultyContent> filesWith(String text) {
    return disk.files().values().stream()
        .filter(file -> offsetOf(text, file) >= 0)
        .toList();
  }

  private static int offsetOf(String text, FaultyContent file) {
    return new String(file.bytes(), StandardCharsets.ISO_8859_1).indexOf(text);
  }

  /** Frees the segments behind a log for whose copy the disk has no space. */
  private void freeGaps() throws IOException {
    disk.limitFreeBytes(SEGMENT / 2);
    append(BUSY, 1, 2 * ENTRY);
    compact(BUSY, last(BUSY));
    reclaim();
    assertThat(formatOfNewestSegment()).isEqualTo(4);
  }

  @ParameterizedTest(name = "full disk: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("the power may fail at each step of the cleaning")
  void powerFailures(boolean isDiskFull) throws IOException {
    int operations = 0;
    for (boolean hasCrashed = true; hasCrashed; operations++) {
      disk = new FaultyDisk(random);
      storage = SegmentLog.open(disk.start(), SEGMENT, random);
      acknowledged = ModelLog.EMPTY;
      term = 1;
      append(IDLE, 6, ENTRY);
      append(BUSY, 5, SEGMENT * 3 / 4);
      compact(BUSY, 5);
      disk.crashAfter(operations);
      try {
        if (isDiskFull) {
          freeGaps();
        } else {
          changeDuringCopy();
        }
        hasCrashed = false;
      } catch (Crash _) {
        // The recovery must find everything.
      }
      recover();
    }
    assertThat(operations).isGreaterThan(10);
  }

  /** Writes this number of segments. The busy group removes its entries only on a full disk. */
  private void writeThroughFullDisks(int segments) throws IOException {
    for (int i = 0; i < 16 * segments; i++) {
      append(BUSY, 1, ENTRY);
      if (!storage.hasRoom()) {
        compact(BUSY, last(BUSY));
        reclaim();
        assertThat(storage.hasRoom()).as("room after %s entries", i).isTrue();
      }
    }
  }

  @ParameterizedTest(name = "{0} quarters of a segment, {1} idle entries")
  @CsvSource({"10, 0", "10, 1", "16, 0", "19, 5", "24, 16", "36, 64", "60, 64"})
  @DisplayName("a log that fills its disk gets room again when its busy group removes its entries")
  void smallDisks(int quarters, int idleEntries) throws IOException {
    disk.limitTotalBytes(quarters * SEGMENT / 4);
    append(IDLE, idleEntries, ENTRY);
    writeThroughFullDisks(20);
    recover();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("an idle log cleans again when an unreadable entry is readable or gone")
  void failedReadOnIdleLog(boolean isGone) throws IOException {
    append(IDLE, 2, 1);
    append(BUSY, 1, SEGMENT);
    append(IDLE, 1, 1);
    FaultyContent first = filesWith("<1/1/1>").get(0);
    int offset = offsetOf("<1/1/1>", first);
    first.damage(offset, 1);
    append(BUSY, 10, SEGMENT * 3 / 4);
    compact(BUSY, last(BUSY));
    for (int i = 0; i < 100; i++) {
      reclaim();
    }
    long before = disk.usedBytes();

    first.damage(offset, 1); // This flips the bit back.
    if (isGone) {
      compact(IDLE, 2);
    }
    for (int i = 0; i < 100; i++) {
      reclaim();
    }
    assertThat(disk.usedBytes()).isLessThan(before - 2 * SEGMENT);
    recover();
  }

  @Test
  @DisplayName("a failed read does not end the cleaning of a full disk")
  void failedReadOnFullDisk() throws IOException {
    disk.limitTotalBytes(10 * SEGMENT);
    while (storage.hasRoom()) {
      append(IDLE, 1, 1);
      append(BUSY, 1, ENTRY);
    }
    FaultyContent first = filesWith("<1/1/1>").get(0);
    int offset = offsetOf("<1/1/1>", first);
    first.damage(offset, 1);
    compact(BUSY, last(BUSY));
    reclaim();
    assertThat(storage.hasRoom()).isFalse();

    first.damage(offset, 1); // This flips the bit back.
    for (int i = 0; i < 100; i++) {
      reclaim();
    }
    assertThat(storage.hasRoom()).isTrue();
    recover();
  }

  @Test
  @DisplayName("the newer format ends with the entries before the gap")
  void returnsToOldFormat() throws IOException {
    append(IDLE, 6, ENTRY);
    append(BUSY, 5, SEGMENT * 3 / 4);
    compact(BUSY, 5);
    freeGaps();
    recover();
    compact(IDLE, 6);
    churn();
    churn();
    assertThat(formatOfNewestSegment()).isEqualTo(3);
    recover();
  }

  @Test
  @DisplayName("damage in the last write before a gap is found")
  void damageBeforeGap() throws IOException {
    append(IDLE, 6, ENTRY);
    append(BUSY, 5, SEGMENT * 3 / 4);
    compact(BUSY, 5);
    freeGaps();
    filesWith("<1/6/1>").forEach(file -> file.damage(offsetOf("<1/6/1>", file), 1));
    storage = SegmentLog.open(disk.start(), SEGMENT, random);
    assertThatThrownBy(() -> storage.recover(BUSY)).hasMessageContaining("group 1, index 6");
  }
}
