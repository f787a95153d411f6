// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Only a server that the cluster has removed is told so, however long its catch-up takes. */
public final class TrueRemovals {
  /** Servers that have been members, at least for one leader. */
  private final Set<NodeId> added = new HashSet<>();

  /** Those that a later committed configuration lacked. The news may reach them after a return. */
  private final Set<NodeId> removed = new HashSet<>();

  /** Servers that have restarted in their catch-up, and must believe voters that lag. */
  private final Set<NodeId> restarted = new HashSet<>();

  private @Nullable ClusterConfiguration committed;
  private long committedIndex = -1;

  /** Records that an operator has replaced the members, without committed changes. */
  public void forced() {
    removed.addAll(added);
    committed = null;
    committedIndex = -1;
  }

  /** Records the configuration with which a server starts. */
  public void started(NodeId server, ClusterConfiguration stored) {
    if (!stored.isEmpty() && !stored.isMember(server)) {
      restarted.add(server);
    }
  }

  /** Records a configuration that some server knows to be committed. */
  public void committed(long index, ClusterConfiguration configuration) {
    if (index > committedIndex && !configuration.isEmpty()) {
      committedIndex = index;
      committed = configuration;
      added.stream().filter(server -> !configuration.isMember(server)).forEach(removed::add);
      added.addAll(configuration.members());
    }
  }

  /** Checks the status of a server. */
  public void observed(CoreStatus status) {
    NodeId server = status.self();
    if (status.leader() != null) {
      added.add(server);
    }
    if (status.configurationIndex() <= status.commitIndex()
        && status.configuration().isMember(server)) {
      restarted.remove(server);
    }
    if (!status.removed() || committed == null || removed.contains(server)) {
      return;
    }
    if (!committed.isMember(server)) {
      removed.add(server);
    } else if (!restarted.contains(server)) {
      throw new InvariantViolation(
          Property.TRUE_REMOVALS,
          server + " is told that it was removed, but is a member of " + committed);
    }
  }
}
