// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.model.GroupId;
import io.quorate.transport.netty.cluster.ClusterRegistry;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A value for each group on one connection. Confined to the event loop.
 *
 * <p>The values of groups that this server no longer has are removed from time to time. So there
 * are never many more values than groups.
 *
 * @param <V> type of the values
 */
final class PerGroup<V> {
  private final ClusterRegistry clusters;
  private final Map<GroupId, V> values = new HashMap<>();

  PerGroup(ClusterRegistry clusters) {
    this.clusters = clusters;
  }

  @Nullable
  V get(GroupId group) {
    return values.get(group);
  }

  void put(GroupId group, V value) {
    values.put(group, value);
    if (values.size() > 2 * clusters.size() + 16) {
      values.keySet().removeIf(key -> clusters.view(key) == null);
    }
  }

  void remove(GroupId group) {
    values.remove(group);
  }

  int size() {
    return values.size();
  }
}
