// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.application;

import io.quorate.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The links between servers that a test has cut. Safe for use by any thread. */
public final class Links {
  private final Set<List<NodeId>> cuts = ConcurrentHashMap.newKeySet();

  /** Cuts both directions between each server of one side and each of the other. */
  public void cut(Collection<NodeId> side, Collection<NodeId> other) {
    for (NodeId a : side) {
      for (NodeId b : other) {
        cuts.add(List.of(a, b));
        cuts.add(List.of(b, a));
      }
    }
  }

  public void heal() {
    cuts.clear();
  }

  public boolean connects(NodeId a, NodeId b) {
    return a.equals(b) || !cuts.contains(List.of(a, b));
  }
}
