// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import static java.util.Objects.requireNonNull;

import io.quorate.message.types.ServerHeartbeat;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.worker.Workers;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The heartbeat that a server sends for all its groups together, so that idle groups can stop their
 * own. It passes the news of the server to {@link HeartbeatExchange}. Safe for use by any thread.
 */
public final class CoalescedHeartbeat {
  /**
   * The heartbeat of a server for a single node, whose group is never quiescent. It does nothing.
   */
  public static final CoalescedHeartbeat NONE = new CoalescedHeartbeat(null);

  private final Workers.@Nullable Worker<HeartbeatExchange.Task> worker;

  private CoalescedHeartbeat(Workers.@Nullable Worker<HeartbeatExchange.Task> worker) {
    this.worker = worker;
  }

  /** Creates a heartbeat that only queues the news until {@link #start}. */
  public static CoalescedHeartbeat on(Workers workers) {
    return new CoalescedHeartbeat(workers.worker("heartbeats"));
  }

  public void start(HeartbeatExchange exchange, BiConsumer<Throwable, List<?>> onFailure) {
    requireNonNull(worker).start(exchange, onFailure::accept);
  }

  /** Notes that a group runs with these members. An empty list means that any server may be one. */
  public void onMembers(GroupId group, List<NodeId> members) {
    post(new HeartbeatExchange.Members(group, members));
  }

  /** Notes that this server does not run a group any more. */
  public void onStopped(GroupId group) {
    post(new HeartbeatExchange.Stopped(group));
  }

  /** Takes the heartbeat of another server. */
  public void receive(ServerHeartbeat heartbeat) {
    post(new HeartbeatExchange.Heard(heartbeat));
  }

  public void onProcessEnded(NodeId server) {
    post(new HeartbeatExchange.Ended(server));
  }

  /**
   * Asks all servers to spread their leaders. Returns false for {@link #NONE}, which cannot ask.
   */
  public boolean spreadLeaders(SpreadRule rule) {
    post(new HeartbeatExchange.Spread(rule));
    return worker != null;
  }

  private void post(HeartbeatExchange.Task task) {
    if (worker != null) {
      worker.post(task);
    }
  }

  public void close(Duration limit) {
    if (worker != null) {
      worker.close(limit);
    }
  }
}
