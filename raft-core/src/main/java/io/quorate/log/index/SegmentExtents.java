// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.format.EntryBlock;
import io.quorate.log.format.Position;
import io.quorate.log.format.RecordReader;
import io.quorate.log.format.RecordType;
import io.quorate.log.format.StoredRecord;
import io.quorate.log.index.Extents.Extent;
import io.quorate.log.index.GroupLog.Block;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The {@link Extents} of all groups in one segment, as far as its index file lacks them. Any thread
 * may read them, but only one at a time adds to them and stores them.
 */
final class SegmentExtents {
  private static final int READ_AHEAD_BYTES = 256 << 10;

  /** Memory of a group besides its pages. */
  private static final int GROUP_BYTES = 112;

  private final long segment;
  private final Map<GroupId, List<ExtentPage>> groups = new HashMap<>();

  /** Size of the parts that are in the index file. */
  private long fileBytes;

  // Offsets in the segment behind the last stored block, and behind the last block.
  private long storedEnd;
  private long end;

  /** Memory that the extents have taken since the last attempt to store them. */
  private long addedBytes;

  /**
   * The extents of a group at one moment.
   *
   * @param storedEnd offset in the segment up to which they are in the index file
   * @param rest those behind that offset
   */
  record View(long storedEnd, Extents rest) {}

  SegmentExtents(long segment) {
    this.segment = segment;
  }

  /**
   * Reads a segment up to its end, or up to its first damaged record.
   *
   * @param afterBlock may store the extents so far
   */
  static SegmentExtents scan(
      OpenLogFile file, SegmentName segment, Consumer<SegmentExtents> afterBlock)
      throws IOException {
    SegmentExtents extents = new SegmentExtents(segment.number());
    RecordReader records = new RecordReader(file, segment.life(), READ_AHEAD_BYTES);
    for (StoredRecord next = records.read(0); next != null; next = records.read(next.end())) {
      if (next.is(RecordType.ENTRIES)) {
        long last = EntryBlock.lastIndex(next.body());
        long first = new EntryBlock(next.body()).index() + 1;
        long position = Position.of(segment.number(), next.start());
        extents.add(
            next.group(),
            new Block(first, (int) (last - first + 1), position, next.end() - next.start()));
        afterBlock.accept(extents);
      }
    }
    return extents;
  }

  long segment() {
    return segment;
  }

  /** Notes a block that follows all others. */
  synchronized void add(GroupId group, Block block) {
    List<ExtentPage> pages = groups.computeIfAbsent(group, key -> new ArrayList<>(1));
    ExtentPage last = pages.isEmpty() ? null : pages.getLast();
    if (last != null && last.accepts(block)) {
      addedBytes -= last.memoryBytes();
      last.add(block);
    } else {
      addedBytes += last == null ? GROUP_BYTES : 0;
      last = new ExtentPage(block);
      pages.add(last);
    }
    addedBytes += last.memoryBytes();
    end = Position.offset(block.position()) + block.bytes();
  }

  synchronized View of(GroupId group) {
    List<ExtentPage> pages = groups.getOrDefault(group, List.of());
    return new View(storedEnd, (anchor, index) -> around(pages, anchor, index));
  }

  private synchronized List<Extent> around(List<ExtentPage> pages, long anchor, long index) {
    for (ExtentPage page : pages) {
      if (page.range().has(anchor, index)) {
        return ExtentPage.decode(page.range().firstIndex(), page.encoded());
      }
    }
    return List.of();
  }

  /** Returns whether the extents should go to the index file. */
  synchronized boolean isDue(IndexBudget budget) {
    return addedBytes > budget.maxExtentBytes(groups.size());
  }

  /** Notes an attempt to store the extents, so that not every write repeats one that fails. */
  synchronized void onAttempt() {
    addedBytes = 0;
  }

  synchronized long fileBytes() {
    return fileBytes;
  }

  /** Returns the next part of the {@link ExtentFile}. */
  synchronized ByteBuffer nextPart(long life) {
    return ExtentFile.part(life, storedEnd, end, new TreeMap<>(groups));
  }

  /** Forgets the extents, because the {@link #nextPart} with this size is in the file. */
  synchronized void onStored(int bytes) {
    fileBytes += bytes;
    storedEnd = end;
    groups.clear();
  }
}
