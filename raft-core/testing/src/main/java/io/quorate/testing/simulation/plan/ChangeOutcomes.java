// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;

/** The voters to which membership changes can lead. */
public final class ChangeOutcomes {
  private ChangeOutcomes() {}

  /** Returns the voters after one change. */
  public static ClusterConfiguration of(Action.Change change, ClusterConfiguration now) {
    TreeSet<NodeId> voters = new TreeSet<>(now.voters());
    voters.addAll(change.voters());
    voters.addAll(change.promoted());
    change.learners().forEach(voters::remove);
    change.demoted().forEach(voters::remove);
    change.removed().forEach(voters::remove);
    return ClusterConfiguration.ofVoters(new ArrayList<>(voters));
  }

  /**
   * Returns the voters after one or more of these changes, in any order. The cluster refuses a
   * change that leaves no voter.
   */
  public static Set<ClusterConfiguration> ofAny(
      Collection<Action.Change> changes, Collection<ClusterConfiguration> starts) {
    Set<ClusterConfiguration> reached = new LinkedHashSet<>();
    Queue<ClusterConfiguration> open = new ArrayDeque<>(starts);
    while (!open.isEmpty()) {
      ClusterConfiguration before = open.remove();
      for (Action.Change change : changes) {
        ClusterConfiguration after = of(change, before);
        if (!after.isEmpty() && reached.add(after)) {
          open.add(after);
        }
      }
    }
    return reached;
  }
}
