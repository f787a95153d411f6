// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.RaftMetrics;
import io.quorate.core.api.Input;
import io.quorate.model.GroupId;
import io.quorate.runtime.metrics.MeterTotals;
import io.quorate.runtime.metrics.MetricsCollector;
import io.quorate.runtime.metrics.SyncMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The nodes of a server, by their groups. Safe for use by any thread. */
final class ServerNodes {
  private final Map<GroupId, NodeRuntime<?, ?>> running = new ConcurrentHashMap<>();

  /** Resources of the nodes that have been closed, as long as some of them are still in use. */
  private final Map<GroupId, NodeResources> closing = new ConcurrentHashMap<>();

  /** Work of closed nodes. Otherwise the sums of the server would fall. Guarded by itself. */
  private final MeterTotals ended = new MeterTotals();

  void add(NodeRuntime<?, ?> node) {
    running.put(node.coreHandle().id(), node);
  }

  /** Removes a node that is being closed. Keeps its resources until they have ended. */
  void remove(GroupId group, NodeResources resources) {
    closing.put(group, resources);
    CompletableFuture<Void> _ = resources.ended().thenRun(() -> closing.remove(group, resources));
    synchronized (ended) {
      NodeRuntime<?, ?> node = running.remove(group);
      if (node != null) {
        ended.add(node.parts().meters);
      }
    }
  }

  /** Returns the running node of a group, or null. */
  @Nullable
  NodeRuntime<?, ?> get(GroupId group) {
    return running.get(group);
  }

  /** Returns the running nodes. */
  SortedMap<GroupId, NodeRuntime<?, ?>> running() {
    return new TreeMap<>(running);
  }

  /** Returns the resources of a group's closed node if they may still be in use, or null. */
  @Nullable
  NodeResources closing(GroupId group) {
    return closing.get(group);
  }

  /** Returns the resources of all nodes, running or closed, that may still be in use. */
  List<NodeResources> resources() {
    // In this order, a node that is being closed right now is found at least once.
    List<NodeResources> all = new ArrayList<>();
    running.values().forEach(node -> all.add(node.resources()));
    all.addAll(closing.values());
    return all;
  }

  /** Passes an input to a group, if it has a running node. */
  void tell(GroupId group, Input input) {
    NodeRuntime<?, ?> node = running.get(group);
    if (node != null) {
      node.tell(input);
    }
  }

  void tellAll(Input input) {
    running.values().forEach(node -> node.tell(input));
  }

  /** Returns the measurements of all nodes together, including the closed ones. */
  RaftMetrics metrics(long now, SyncMeter syncs) {
    MetricsCollector collector = new MetricsCollector(now);
    List<NodeRuntime<?, ?>> present;
    synchronized (ended) {
      collector.add(ended);
      present = List.copyOf(running.values());
    }
    present.forEach(node -> node.addTo(collector));
    return collector.toMetrics(syncs);
  }
}
