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

/** The {@link Extents} of all groups in one segment, in memory. Any thread may use them. */
final class SegmentExtents {
  private static final int READ_AHEAD_BYTES = 256 << 10;

  private final long segment;
  private final Map<GroupId, List<ExtentPage>> groups = new HashMap<>();

  SegmentExtents(long segment) {
    this.segment = segment;
  }

  /** Reads a segment up to its end, or up to its first damaged record. */
  static SegmentExtents scan(OpenLogFile file, SegmentName segment) throws IOException {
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
    if (!pages.isEmpty() && pages.get(pages.size() - 1).accepts(block)) {
      pages.get(pages.size() - 1).add(block);
    } else {
      pages.add(new ExtentPage(block));
    }
  }

  Extents of(GroupId group) {
    return (anchor, index) -> around(group, anchor, index);
  }

  private synchronized List<Extent> around(GroupId group, long anchor, long index) {
    for (ExtentPage page : groups.getOrDefault(group, List.of())) {
      if (page.range().has(anchor, index)) {
        return ExtentPage.decode(page.range().firstIndex(), page.encoded());
      }
    }
    return List.of();
  }

  /** Returns the content of an {@link ExtentFile}. */
  synchronized ByteBuffer toFile(long life) {
    return ExtentFile.content(life, new TreeMap<>(groups));
  }
}
