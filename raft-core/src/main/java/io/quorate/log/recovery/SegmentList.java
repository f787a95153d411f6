// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.recovery;

import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.format.SegmentHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The segments that are in use: the newest one, and those that its {@link SegmentHeader} names.
 *
 * <p>Only one thread changes the list. Any thread may call {@link #find}.
 */
public final class SegmentList {
  private final LogFiles files;
  private final NavigableMap<Long, SegmentName> names = new ConcurrentSkipListMap<>();
  private final Map<Long, Long> fileBytes = new HashMap<>();

  /** See {@link SegmentHeader#gaps}. */
  private Map<Long, Long> gaps;

  public SegmentList(LogFiles files, OpenedLog opened) throws IOException {
    this.files = files;
    this.gaps = opened.gaps();
    for (SegmentName segment : opened.inUse()) {
      names.put(segment.number(), segment);
      try (OpenLogFile file = files.open(segment.toString())) {
        setFileBytes(segment.number(), file.size());
      }
    }
  }

  /** Returns the segment with this number, or null if the log no longer needs it. */
  public @Nullable SegmentName find(long number) {
    return names.get(number);
  }

  /** Returns the segments in order. */
  public Collection<SegmentName> all() {
    return names.values();
  }

  /** Returns the newest segment, or null if the log has none. */
  public @Nullable SegmentName last() {
    return names.isEmpty() ? null : names.lastEntry().getValue();
  }

  public int countBefore(long number) {
    return names.headMap(number).size();
  }

  public boolean hasGaps() {
    return !gaps.isEmpty();
  }

  public void setFileBytes(long number, long bytes) {
    fileBytes.put(number, bytes);
  }

  /** Returns the size of all files. */
  public long totalBytes() {
    return fileBytes.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the sizes of the files by their numbers, from this segment on. */
  public Map<Long, Long> fileBytesFrom(long first) {
    return new TreeMap<>(fileBytes).tailMap(first);
  }

  /** Returns the header of a new segment, after which the log keeps only some of the others. */
  public SegmentHeader headerOf(long number, LongPredicate isKept) {
    List<SegmentName> kept = new ArrayList<>();
    Map<Long, Long> newGaps = new TreeMap<>();
    for (SegmentName segment : names.values()) {
      if (isKept.test(segment.number())) {
        kept.add(segment);
        Long known = gaps.get(segment.number());
        Map.Entry<Long, SegmentName> next = names.higherEntry(segment.number());
        if (known != null) {
          newGaps.put(segment.number(), known);
        } else if (next != null && !isKept.test(next.getKey())) {
          newGaps.put(segment.number(), firstBatch(next.getValue()));
        }
      }
    }
    return new SegmentHeader(number, kept, newGaps);
  }

  private long firstBatch(SegmentName segment) {
    try (OpenLogFile file = files.open(segment.toString())) {
      return new BatchReader(file, segment).next();
    } catch (IOException _) {
      return 0; // No entry is in this file, so its failure must not stop the log.
    }
  }

  /** Adds a new segment whose header is durable. Returns the segments that are free now. */
  public List<SegmentName> add(SegmentName segment, SegmentHeader header) {
    Set<SegmentName> kept = new HashSet<>(header.earlier());
    List<SegmentName> freed =
        names.values().stream().filter(old -> !kept.contains(old)).toList();
    names.put(segment.number(), segment);
    for (SegmentName old : freed) {
      names.remove(old.number());
      fileBytes.remove(old.number());
    }
    gaps = header.gaps();
    return freed;
  }
}
