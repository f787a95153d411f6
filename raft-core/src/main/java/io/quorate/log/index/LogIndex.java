// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.format.Position;
import io.quorate.log.format.StoredRecord;
import io.quorate.log.index.GroupLog.Block;
import io.quorate.log.index.GroupLog.Run;
import io.quorate.log.index.GroupLog.Stretch;
import io.quorate.log.index.GroupLog.Tail;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogWrite;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The durable logs of all groups. Any thread may use it. */
public final class LogIndex {
  /** Share of the average size below which a log is small. */
  private static final double SMALL_SHARE = 1.0 / 8;

  private final Map<GroupId, GroupLog> groups = new TreeMap<>();
  private final Map<GroupId, Bytes> facts = new TreeMap<>();

  /** Exact places in the last segment that has got entries. Older ones have {@link IndexFiles}. */
  private SegmentExtents newest = new SegmentExtents(0);

  /** Number of the anchors of all groups. */
  private long positions;

  private IndexBudget budget = IndexBudget.unlimited(64 << 20);

  /** Sets the budget for later writes. The log learns it only after its recovery. */
  public synchronized void setBudget(IndexBudget newBudget) {
    budget = newBudget;
  }

  synchronized IndexBudget budget() {
    return budget;
  }

  /** See {@link IndexBudget#maxPositions}. */
  public synchronized long maxPositions() {
    return budget.maxPositions(groups.size(), liveBytes());
  }

  /** Returns whether the extents in memory should go to their index file. */
  public synchronized boolean hasDueExtents() {
    return newest.isDue(budget);
  }

  /** Forgets the extents in memory, which the {@link IndexFiles} have taken over. */
  synchronized void releaseExtents() {
    newest = new SegmentExtents(0);
  }

  /** Returns the log of a group, or null if nothing was ever written for this group. */
  public synchronized @Nullable RecoveredLog log(GroupId group) {
    GroupLog found = groups.get(group);
    return found == null ? null : found.log();
  }

  /** Returns the groups that have a log. */
  public synchronized List<GroupId> groups() {
    return new ArrayList<>(groups.keySet());
  }

  /** Adds a group from the body of a {@code RecordType.STATE} record. */
  public synchronized void restore(GroupId group, ByteBuffer state) {
    GroupLog read = GroupLog.read(state);
    positions += read.positions() - of(group).positions();
    groups.put(group, read);
  }

  /** Returns the body of a {@code RecordType.STATE} record. */
  public synchronized ByteBuffer state(GroupId group) {
    return of(group).state();
  }

  /** Returns the size of {@link #state}. */
  public synchronized long stateBytes(GroupId group) {
    return of(group).stateBytes();
  }

  /** Returns the size of the records with the states and the facts of all groups. */
  public synchronized long stateBytes() {
    long bytes = 0;
    for (GroupLog group : groups.values()) {
      bytes += StoredRecord.bytesFor(group.stateBytes());
    }
    for (Bytes each : facts.values()) {
      bytes += StoredRecord.bytesFor(each.size());
    }
    return bytes;
  }

  public synchronized void remove(GroupId group) {
    positions -= of(group).positions();
    groups.remove(group);
    facts.remove(group);
  }

  /** Returns the facts of a group, or empty bytes if it has none. */
  public synchronized Bytes facts(GroupId group) {
    return facts.getOrDefault(group, Bytes.EMPTY);
  }

  /** Records that new facts are durable. */
  public synchronized void replaceFacts(GroupId group, Bytes durable) {
    facts.put(group, durable);
  }

  /** See {@link GroupLog#apply}. */
  public synchronized void apply(LogWrite write, RecoveredLog after, List<Block> blocks) {
    GroupLog log = groups.computeIfAbsent(write.group(), key -> new GroupLog());
    int before = log.positions();
    log.apply(write, after, blocks);
    positions += log.positions() - before;
    addExtents(write.group(), blocks);
  }

  private void addExtents(GroupId group, List<Block> blocks) {
    for (Block block : blocks) {
      if (newest.segment() != Position.segment(block.position())) {
        newest = new SegmentExtents(Position.segment(block.position()));
      }
      newest.add(group, block);
    }
  }

  /** Returns the exact places in a segment, or null if they are not in memory. */
  synchronized @Nullable SegmentExtents extentsOf(long segment) {
    return newest.segment() == segment ? newest : null;
  }

  /**
   * Returns where to read the first of these entries.
   *
   * @throws IllegalArgumentException if the log does not contain all of them
   */
  synchronized Run run(GroupId group, long from, long through) {
    GroupLog found = of(group);
    LogOutline.requireEntries(group, found.log(), from, through);
    return found.run(from, through);
  }

  /**
   * Returns where to read on after a run, or null if the log has lost its last or its first entries
   * since then. Entries from before and after such a change must not be mixed.
   */
  synchronized @Nullable Run continueRun(GroupId group, Run run, long from, long through) {
    GroupLog found = of(group);
    return found.hasSince(run, from) ? found.run(from, through) : null;
  }

  /** Returns the first segment that contains entries of a log, or this one if there are none. */
  public synchronized long firstSegment(long otherwise) {
    long first = otherwise;
    for (GroupLog group : groups.values()) {
      first = Math.min(first, group.firstSegment(otherwise));
    }
    return first;
  }

  /** Returns the segments that contain entries of any log. */
  public synchronized Set<Long> segmentsWithEntries() {
    Set<Long> segments = new HashSet<>();
    groups.values().forEach(group -> group.addSegmentsTo(segments));
    return segments;
  }

  /** Returns the size of the logs that begin in each segment. */
  public synchronized Map<Long, Long> liveBytesByFirstSegment() {
    return bytesByFirstSegment(reaching(0));
  }

  /**
   * Returns the size of the busy logs that begin in each segment. They reach at least this segment,
   * and are not small among those that do.
   */
  public synchronized Map<Long, Long> busyBytesByFirstSegment(long reached) {
    double average = reaching(reached).mapToLong(GroupLog::liveBytes).average().orElse(0);
    return bytesByFirstSegment(
        reaching(reached).filter(log -> log.liveBytes() >= SMALL_SHARE * average));
  }

  private Stream<GroupLog> reaching(long segment) {
    return groups.values().stream().filter(log -> log.reaches(segment));
  }

  private static Map<Long, Long> bytesByFirstSegment(Stream<GroupLog> logs) {
    return logs.collect(
        Collectors.toMap(log -> log.firstSegment(0), GroupLog::liveBytes, Long::sum));
  }

  /** Returns about how many bytes a copy of all entries needs. */
  private long liveBytes() {
    return reaching(0).mapToLong(GroupLog::liveBytes).sum();
  }

  /** Returns the groups that have entries before this segment, the oldest first. */
  public synchronized List<GroupId> groupsBefore(long segment) {
    return groups.keySet().stream()
        .filter(group -> beginsBefore(group, segment))
        .sorted(Comparator.comparingLong(group -> of(group).firstSegment(segment)))
        .toList();
  }

  /** Returns whether a group has entries before this segment. */
  public synchronized boolean beginsBefore(GroupId group, long segment) {
    return of(group).firstSegment(segment) < segment;
  }

  /** Returns the number of the anchors of all groups. */
  public synchronized long positions() {
    return positions;
  }

  /** Returns the groups that have a {@link GroupLog#scatteredTail}, in order. */
  public synchronized Map<GroupId, Tail> scatteredTails(long worthBytes) {
    Map<GroupId, Tail> tails = new TreeMap<>();
    groups.forEach((group, log) -> {
      Tail tail = log.scatteredTail(worthBytes);
      if (tail != null) {
        tails.put(group, tail);
      }
    });
    return tails;
  }

  /** See {@link GroupLog#beginCopy}. */
  public synchronized void beginCopy(GroupId group, Tail tail) {
    of(group).beginCopy(tail);
  }

  /** See {@link GroupLog#isCopying}. */
  public synchronized boolean isCopying(GroupId group) {
    return of(group).isCopying();
  }

  /** See {@link GroupLog#nextToCopy}. */
  public synchronized Stretch nextToCopy(GroupId group, long budget, long pieceBytes) {
    return of(group).nextToCopy(budget, pieceBytes);
  }

  /** See {@link GroupLog#copyCost}. */
  public synchronized long copyCost(GroupId group, long pieceBytes) {
    return of(group).copyCost(pieceBytes);
  }

  /** See {@link GroupLog#isNextToCopy}. */
  public synchronized boolean isNextToCopy(GroupId group, Stretch stretch) {
    return of(group).isNextToCopy(stretch);
  }

  /** See {@link GroupLog#addToCopy}. */
  public synchronized void addToCopy(GroupId group, List<Block> blocks) {
    of(group).addToCopy(blocks);
    addExtents(group, blocks);
  }

  /** See {@link GroupLog#onCopyDurable}. */
  public synchronized void onCopyDurable(GroupId group) {
    GroupLog log = of(group);
    int before = log.positions();
    log.onCopyDurable();
    positions += log.positions() - before;
  }

  public synchronized void dropCopy(GroupId group) {
    of(group).dropCopy();
  }

  private GroupLog of(GroupId group) {
    GroupLog found = groups.get(group);
    return found != null ? found : new GroupLog();
  }

  /** Returns an entry in this segment, or null if no log has entries there. */
  public synchronized @Nullable DamagedEntryLocator entryIn(long segment) {
    for (Map.Entry<GroupId, GroupLog> group : groups.entrySet()) {
      long index = group.getValue().indexIn(segment);
      if (index > 0) {
        return new DamagedEntryLocator(group.getKey(), index);
      }
    }
    return null;
  }
}
