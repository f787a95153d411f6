// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.trigger;

import io.quorate.SnapshotPolicy;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.worker.Durations;
import java.time.Duration;
import java.util.List;

/**
 * Staggers the snapshots of the groups on a server (S23). Groups with equal limits and equal load
 * would otherwise all reach a limit at the same moment, and compete for the disk.
 *
 * <p>Each group lowers its limits by its own share, so the configured limits remain upper bounds.
 * An offset for the first snapshot alone would not last: a long stop makes all groups overdue
 * together, and only different periods separate them again.
 *
 * <p>The share is less than a quarter, follows from the id of the group, and is zero for group 0.
 * Designated servers keep exact limits, because the others tell from these limits that one is late.
 */
public final class SnapshotStagger {
  private static final double MAX_SHARE = 0.25;

  /** 2^64 divided by the golden ratio. Its multiples spread consecutive group ids evenly. */
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private SnapshotStagger() {}

  /**
   * Returns the policy with the limits of one group. They depend only on the group id, so that all
   * replicas agree on when a designated server is late. {@link GroupId#FIRST} keeps the limits.
   */
  public static SnapshotPolicy of(SnapshotPolicy policy, GroupId group) {
    double share = MAX_SHARE * fraction(group);
    return policy.toBuilder()
        .everyEntries(lower(policy.everyEntries(), share))
        .everyBytes(lower(policy.everyBytes(), share))
        .every(Duration.ofNanos(lower(Durations.nanos(policy.every()), share)))
        .adaptive(policy.isAdaptive())
        .build();
  }

  /**
   * Returns the place of a server's turn in a cycle of snapshots, from 0 to below 1. The members
   * with state machines are spread evenly, and each group begins elsewhere.
   */
  public static double phase(GroupId group, NodeId self, ClusterConfiguration configuration) {
    List<NodeId> takers = configuration.members().stream()
        .filter(member -> !configuration.member(member).isWitness())
        .toList();
    int rank = takers.indexOf(self);
    return (fraction(group) + (rank < 0 ? 0 : (double) rank / takers.size())) % 1;
  }

  private static double fraction(GroupId group) {
    return Math.scalb((double) ((group.value() * GOLDEN_RATIO) >>> 11), -53);
  }

  /** Rounds up, because 0 would mean no limit. */
  private static long lower(long limit, double share) {
    return limit - (long) (limit * share);
  }
}
