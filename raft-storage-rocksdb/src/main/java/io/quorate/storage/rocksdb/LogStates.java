// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline.Step;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of each group's log in memory: what is durable, and which entries may be read. So these
 * questions need no access to the database.
 *
 * <p>Only the thread that writes changes this object. Any thread may read it.
 */
final class LogStates {
  private final Map<GroupId, RecoveredLog> durable = new ConcurrentHashMap<>();
  private final Map<GroupId, Bytes> facts = new ConcurrentHashMap<>();
  private final Map<GroupId, Range> readable = new ConcurrentHashMap<>();

  /**
   * Number of changes to {@link #readable}. It distinguishes a range from an earlier one with the
   * same indexes.
   */
  private long version;

  /**
   * A range of entries in the database. While readers find an equal range, none of its entries has
   * been removed.
   */
  record Range(long first, long last, long version) {
    boolean contains(long from, long through) {
      return first <= from && from <= through && through <= last;
    }

    @Override
    public String toString() {
      return first > last ? "no entries" : first + ".." + last;
    }

    private Range limitedTo(long from, long through, long newVersion) {
      return new Range(Math.max(first, from), Math.min(last, through), newVersion);
    }
  }

  /**
   * Returns the durable state of a group's log, or null if nothing was ever written for this group.
   */
  @Nullable
  RecoveredLog durable(GroupId group) {
    return durable.get(group);
  }

  /**
   * Returns the index of a group's durable base, the last entry before its log. A group without a
   * log has 0, so a waiting purge of a removed group deletes nothing.
   */
  long baseIndex(GroupId group) {
    RecoveredLog log = durable.get(group);
    return log == null ? 0 : baseIndex(log);
  }

  static long baseIndex(RecoveredLog log) {
    return log.base().lastIncluded().index();
  }

  /**
   * Returns the entries of a group that may be read.
   *
   * @throws IllegalArgumentException if the log does not contain all entries {@code from..through}
   */
  Range requireReadable(GroupId group, long from, long through) {
    Range range = readable.get(group);
    if (range == null || !range.contains(from, through)) {
      throw new IllegalArgumentException(group + (range == null ? " has no log" : " has " + range)
          + ", not " + from + ".." + through);
    }
    return range;
  }

  /**
   * Stops readers from using the entries that a write removes. Must be called before the write,
   * because the database may remove the entries before the write returns.
   */
  void hideRemoved(Step step) {
    RecoveredLog before = step.before();
    long base = baseIndex(step.after());
    long kept = step.after().lastIndex() - step.write().entries().size();
    if (before != null && (kept < before.lastIndex() || base != baseIndex(before))) {
      readable.computeIfPresent(
          step.write().group(), (group, range) -> range.limitedTo(base + 1, kept, ++version));
    }
  }

  Set<GroupId> groups() {
    return Set.copyOf(durable.keySet());
  }

  /** Stops readers from using any entry of a group. Must be called before the group is removed. */
  void hide(GroupId group) {
    readable.remove(group);
  }

  /** Removes a group. Must be called after its removal is durable. */
  void remove(GroupId group) {
    durable.remove(group);
    facts.remove(group);
  }

  /** Returns the durable facts of a group, or empty bytes if it has none. */
  Bytes facts(GroupId group) {
    return facts.getOrDefault(group, Bytes.EMPTY);
  }

  /** Sets the facts of a group. Must be called after they are durable. */
  void publishFacts(GroupId group, Bytes durableFacts) {
    facts.put(group, durableFacts);
  }

  /** Sets the state of a group's log. Must be called after this state is durable. */
  void publish(GroupId group, RecoveredLog log) {
    durable.put(group, log);
    readable.put(group, new Range(baseIndex(log) + 1, log.lastIndex(), ++version));
  }
}
