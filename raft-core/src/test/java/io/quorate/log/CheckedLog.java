// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.FaultyDisk.Crash;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/** A log on a faulty disk beside its model. The test decides when the cleaner's reads run. */
final class CheckedLog {
  static final int SEGMENT = 32 << 10;
  static final GroupId LARGE = new GroupId(0);
  static final GroupId SMALL = new GroupId(1);

  final FaultyDisk disk;
  private final SplittableRandom random;
  private final Queue<Runnable> reads = new ArrayDeque<>();
  private SegmentLog storage;
  private ModelLog acknowledged = ModelLog.EMPTY;
  private ModelLog attempted = ModelLog.EMPTY;

  /** Number of entries so far, which makes each payload unique. */
  private int serial;

  CheckedLog(long seed) throws IOException {
    random = new SplittableRandom(seed);
    disk = new FaultyDisk(random);
    storage = SegmentLog.openUnverified(disk.start(), SegmentSize.of(SEGMENT), random, reads::add);
  }

  SegmentLog storage() {
    return storage;
  }

  long last(GroupId group) {
    ModelLog.Group log = acknowledged.groups().get(group);
    return log == null ? 0 : log.outline().lastIndex();
  }

  void append(GroupId group, int entries, int bytes) throws IOException {
    for (int i = 0; i < entries; i++) {
      write(new LogWrite(group, null, null, 0, List.of(entry(last(group) + 1, bytes))));
    }
  }

  /** Replaces the entries from an index on with as many others. */
  void replace(GroupId group, long from) throws IOException {
    List<LogEntry> entries = LongStream.rangeClosed(from, last(group))
        .mapToObj(index -> entry(index, 1))
        .toList();
    write(new LogWrite(group, null, null, from, entries));
  }

  private LogEntry entry(long index, int bytes) {
    serial++;
    return new LogEntry(
        index, 1, EntryKind.COMMAND, Bytes.utf8("<" + serial + ">" + " ".repeat(bytes)));
  }

  void compact(GroupId group, long index) throws IOException {
    write(LogWrite.base(
        group, new SnapshotMetadata(new EntryId(index, 1), ClusterConfiguration.EMPTY, 0)));
  }

  /** Gives a group a hard state of about this size. */
  void setStateBytes(GroupId group, int bytes) throws IOException {
    List<Long> leftOut = LongStream.rangeClosed(1, bytes / Long.BYTES).boxed().toList();
    HardState state =
        new HardState(1, null, 0, 0, 0, 0, leftOut, ClusterNumber.UNKNOWN, Fork.NONE, 0);
    write(new LogWrite(group, state, null, 0, List.of()));
  }

  private void write(LogWrite write) throws IOException {
    attempted = acknowledged.after(List.of(write));
    storage.write(List.of(write));
    acknowledged = attempted;
  }

  void remove(GroupId group) throws IOException {
    attempted = acknowledged.without(group);
    storage.remove(group);
    acknowledged = attempted;
  }

  /** Runs the read that the cleaner has begun. Returns false if there is none. */
  boolean runRead() {
    assertThat(reads).hasSizeLessThan(2);
    Runnable read = reads.poll();
    if (read != null) {
      read.run();
    }
    return read != null;
  }

  /** Lets the cleaner work until nothing is left, as an idle server does. */
  void reclaim() throws IOException {
    for (int steps = 0; storage.reclaimSpace() || steps < 20; steps++) {
      assertThat(steps).isLessThan(200);
      runRead();
      storage.hasRoom();
    }
  }

  /** Cuts the power, opens the log, and verifies all files and entries. */
  void recover() throws IOException {
    disk.losePower();
    reads.clear();
    storage = SegmentLog.openUnverified(disk.start(), SegmentSize.of(SEGMENT), random, reads::add);
    storage.verify();
    if (attempted.isIn(storage, List.of(LARGE, SMALL))) {
      acknowledged = attempted;
    }
    attempted = acknowledged;
    assertThat(acknowledged.isIn(storage, List.of(LARGE, SMALL))).isTrue();
  }

  boolean hasFirstSegment() {
    return BusyGroups.segments(disk).stream().anyMatch(segment -> segment.number() == 1);
  }

  /** Steps of a test. */
  interface Steps {
    void run(CheckedLog log) throws IOException;
  }

  /** Cuts the power in each operation of some steps, each time in a new log, and after them. */
  static void crashEverywhere(Steps before, Steps steps, Steps afterRecovery) throws IOException {
    int operations = 0;
    for (boolean hasCrashed = true; hasCrashed; operations++) {
      CheckedLog log = new CheckedLog(operations);
      before.run(log);
      log.disk.crashAfter(operations);
      try {
        steps.run(log);
        hasCrashed = false;
      } catch (Crash _) {
        // The recovery must find everything.
      }
      log.recover();
      afterRecovery.run(log);
    }
    assertThat(operations).isGreaterThan(10);
  }
}
