// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.RaftConfig;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.worker.Workers;

/**
 * What most parts of a node need. The queues exist before the parts that handle their tasks.
 *
 * @param loop queue of the worker that drives the core
 * @param applier queue of the worker that calls the state machine
 */
public record NodeContext(
    NodeId self,
    RaftConfig config,
    Workers workers,
    CoreHandle core,
    MessageSender sender,
    Workers.Worker<LoopTask> loop,
    Workers.Worker<ApplierTask> applier) {
  public GroupId group() {
    return core.id();
  }

  /** Returns the name of this node in log messages and Flight Recorder events. */
  public String name() {
    return group().equals(GroupId.FIRST) ? self.toString() : self + "/" + group();
  }

  /** Starts a worker of this node. If its handler throws, the node stops. */
  public <T> void start(Workers.Worker<T> worker, Workers.Handler<T> handler) {
    worker.start(handler, (failure, tasks) -> core.stop(failure));
  }
}
