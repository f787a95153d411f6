// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The clocks of the servers, and the time of new entries.
 *
 * <p>The time of an entry is the latest time that the clocks of a majority have reached. This is
 * the median of all clocks, or the lower middle one. So a minority of wrong clocks cannot move the
 * time.
 *
 * <p>A message tells what a clock shows. After that, this server lets the clock run on, so that it
 * knows all clocks at any moment.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class ClusterClock {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** For each known clock, the difference between the time that it shows and the time of inputs. */
  private final Map<NodeId, Long> offsets = new TreeMap<>();

  /** Latest time of all entries that this server has ever had in its log. */
  private long entryTime;

  /** Time of the inputs, in milliseconds, for which {@link #next} was calculated last. */
  private long calculatedAt = -1;

  ClusterClock(long entryTime) {
    this.entryTime = entryTime;
  }

  /**
   * Notes what the clock of a server shows now.
   *
   * @param millis milliseconds since 1970, or 0 if the server does not know its clock
   */
  void onHeard(NodeId server, long millis, long now) {
    if (millis > 0) {
      offsets.put(server, millis - now / NANOS_PER_MILLI);
    }
  }

  /**
   * Forgets the clocks of the other servers before an election. They may have been corrected since
   * this server heard them, and the votes tell them again.
   */
  void forgetOthers(NodeId self) {
    offsets.keySet().removeIf(server -> !server.equals(self));
  }

  /** Returns what the clock of a server shows now, or 0 if this server has never heard it. */
  long read(NodeId server, long now) {
    Long offset = offsets.get(server);
    return offset == null ? 0 : offset + now / NANOS_PER_MILLI;
  }

  /**
   * Returns by how many milliseconds the clock of each other server is ahead of that of this one.
   * Unknown clocks are missing.
   */
  Map<NodeId, Long> comparedWith(NodeId self) {
    Map<NodeId, Long> ahead = new TreeMap<>();
    Long own = offsets.get(self);
    if (own != null) {
      offsets.forEach((server, offset) -> ahead.put(server, offset - own));
      ahead.remove(self);
    }
    return ahead;
  }

  /** Notes the time of an entry or of a snapshot. No later entry can have an earlier time. */
  void onEntry(long time) {
    entryTime = Math.max(entryTime, time);
  }

  /** Returns the latest time of all entries so far. */
  long entryTime() {
    return entryTime;
  }

  /** Returns the time for the next entry of this leader. */
  long next(ClusterConfiguration configuration, long now) {
    long millis = now / NANOS_PER_MILLI;
    if (millis != calculatedAt) {
      calculatedAt = millis;
      onEntry(peek(configuration, now));
    }
    return entryTime;
  }

  /** Returns the time that an entry would get now, and changes nothing. */
  long peek(ClusterConfiguration configuration, long now) {
    // A majority has reached the commit index in the same sense. An unknown clock counts as 0.
    return Math.max(entryTime, Quorum.committedIndex(configuration, voter -> read(voter, now)));
  }
}
