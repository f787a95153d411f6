// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.SegmentName;
import io.quorate.log.format.Position;
import io.quorate.log.index.GroupLog;
import io.quorate.log.index.GroupLog.Block;
import io.quorate.log.index.GroupLog.Tail;
import io.quorate.log.index.IndexBudget;
import io.quorate.log.index.LogIndex;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The costs of a log without index files. One that preview 4 has stored also has short runs. */
class UpgradeCostsTest {
  private static final int SEGMENT = 1 << 20;

  private final FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));

  /** Writes about eight segments, which group 0 fills, and opens them without index files. */
  private SegmentLog withoutIndexFiles(BusyGroups groups, boolean hasShortRuns) throws IOException {
    SegmentLog log = SegmentLog.open(disk.start(), SEGMENT);
    for (int turn = 0; turn < 24; turn++) {
      log.write(groups.turn());
      if (hasShortRuns) {
        // A truncation begins a run.
        log.write(List.of(groups.truncate(1, 1), groups.truncate(2, 1)));
      }
      log.write(List.of(groups.append(0, 300 << 10)));
    }
    log.write(groups.turn());
    SegmentName.ofIndexFiles(List.copyOf(disk.files().keySet()))
        .forEach(segment -> disk.files().remove(segment.indexFile()));
    return SegmentLog.open(disk.start(), SEGMENT);
  }

  /** Compacts group 0 and cleans the log. Returns the most bytes that one call has read. */
  private long largestReadOfCleaner(int count, boolean hasShortRuns) throws IOException {
    BusyGroups groups = new BusyGroups(count);
    SegmentLog log = withoutIndexFiles(groups, hasShortRuns);
    long before = disk.readBytes();
    log.write(List.of(groups.compact(0, 1)));
    long largest = disk.readBytes() - before;
    for (boolean hasMore = true; hasMore; ) {
      before = disk.readBytes();
      hasMore = log.reclaimSpace();
      largest = Math.max(largest, disk.readBytes() - before);
    }
    groups.verify(log, Long.MAX_VALUE);
    assertThat(largest).as("a round has run").isPositive();
    return largest;
  }

  @Test
  @DisplayName("the cleaner reads short runs at their positions")
  void cleansShortRuns() throws IOException {
    assertThat(largestReadOfCleaner(3, /* hasShortRuns= */ true)).isLessThan(SEGMENT / 2);
  }

  @Test
  @DisplayName("the cleaner scans only a few long runs in one call")
  void cleansLongRuns() throws IOException {
    assertThat(largestReadOfCleaner(40, /* hasShortRuns= */ false)).isLessThan(4 * SEGMENT);
  }

  @Test
  @DisplayName("a read of short runs scans no segment")
  void readsShortRuns() throws IOException {
    BusyGroups groups = new BusyGroups(3);
    SegmentLog log = withoutIndexFiles(groups, /* hasShortRuns= */ true);
    long before = disk.readBytes();
    groups.verify(log, 1, Long.MAX_VALUE);
    assertThat(disk.readBytes() - before).isLessThan(SEGMENT / 4);
  }

  @Test
  @DisplayName("a merge does not copy a dense log with a position every 32 KiB")
  void leavesDenseRuns() {
    int runs = 33_000;
    LogIndex index = new LogIndex();
    index.setBudget(IndexBudget.unlimited(16 << 20));
    List<LogEntry> entries = LongStream.rangeClosed(1, runs)
        .mapToObj(each -> new LogEntry(each, 1, EntryKind.COMMAND, Bytes.EMPTY))
        .toList();
    LogWrite write = new LogWrite(GroupId.FIRST, null, null, 0, entries);
    index.apply(write, LogOutline.after(GroupLog.EMPTY, write), List.of());
    for (int run = 0; run < runs; run++) {
      // Each piece of a copy gets a position.
      long position = Position.of(1 + run / 512, run % 512 * (32L << 10));
      index.addToCopy(GroupId.FIRST, List.of(new Block(run + 1, 1, position, 16 << 10)));
    }
    index.onCopyDurable(GroupId.FIRST);

    assertThat(index.positions()).isEqualTo(runs);
    assertThat(MergePolicy.choose(index, 16 << 20).values().stream()
            .mapToLong(Tail::bytes)
            .sum())
        .isLessThan(16 << 20);
  }
}
