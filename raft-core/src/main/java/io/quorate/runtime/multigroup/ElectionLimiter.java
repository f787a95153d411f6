// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import static java.util.Objects.requireNonNull;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Limits the number of groups of a server that hold an election at the same time. If thousands of
 * groups asked for votes at once, the answers would come too late, and the elections would fail
 * again and again.
 *
 * <p>A group competes only with groups that have the same {@link Prospect}. So groups that cannot
 * elect a leader do not delay those that can, and still get their turns.
 *
 * <p>A turn also ends if no answer comes, so a fixed limit would let the groups ask faster than
 * weak servers answer. {@link ElectionBackoff} lowers the limit then.
 *
 * <p>Any thread may use this class.
 */
public final class ElectionLimiter {
  /** Maximum number of elections for each prospect. */
  static final int MAX_ELECTIONS = 64;

  /** How likely a group is to elect a leader. */
  enum Prospect {
    /** A quorum runs. */
    GOOD,
    /** A quorum runs, but has long failed to elect a leader, for example behind a broken link. */
    POOR,
    /** No quorum runs, as far as the heartbeats of the servers tell. */
    NONE
  }

  final ElectionBackoff backoff = new ElectionBackoff();
  private final Map<Prospect, Lane> lanes = new EnumMap<>(Prospect.class);

  public ElectionLimiter() {
    for (Prospect prospect : Prospect.values()) {
      lanes.put(prospect, new Lane());
    }
  }

  /** Returns the turns of the groups with this prospect. */
  Lane of(Prospect prospect) {
    return requireNonNull(lanes.get(prospect));
  }

  /** The turns of the groups with one prospect. */
  final class Lane {
    private final Set<ElectionPermit> taken = new HashSet<>();

    /** Groups that wait for a turn, in the order in which they asked. */
    private final SequencedSet<ElectionPermit> waiting = new LinkedHashSet<>();

    /**
     * Returns whether the group has its turn now. Otherwise {@link ElectionPermit#call} follows.
     */
    synchronized boolean take(ElectionPermit group, long now) {
      if (taken.size() < backoff.limit(now) && waiting.isEmpty()) {
        taken.add(group);
      } else if (!taken.contains(group)) {
        waiting.add(group);
      }
      return taken.contains(group);
    }

    /** Ends the turn of a group, or stops waiting for it. */
    synchronized void end(ElectionPermit group, long now) {
      waiting.remove(group);
      taken.remove(group);
      while (taken.size() < backoff.limit(now) && !waiting.isEmpty()) {
        ElectionPermit next = waiting.getFirst();
        // If memory is exhausted, the group must keep its place.
        if (next.call()) {
          taken.add(next);
        }
        waiting.remove(next);
      }
    }
  }
}
