// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.admin.AutomaticTransfer;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.hook.StateSize;
import io.quorate.runtime.metrics.MetricsCollector;
import io.quorate.runtime.multigroup.SpreadRule;
import io.quorate.runtime.multigroup.WaitingGroups;
import io.quorate.text.LogQueue;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A running node. It starts the workers of its {@link NodeParts}, and closes them if one cannot
 * start. {@link NodeResources} owns them.
 *
 * <p>Every failure takes the same path. If the handler of a worker throws, the worker never calls
 * it again and reports the failure to the core. The core stops the node. So no worker continues
 * after a failure, and no request stays open.
 *
 * <p>Design: {@code docs/design/core-and-runtime.md}.
 */
final class NodeRuntime<C, R> {
  private final ServerRuntime server;
  private final NodeParts<C, R> parts;
  private final CoreHandle coreHandle;
  private final NodeInbox inbox;
  private final NodeLoop<C, R> loop;
  private final NodeResources resources;
  private volatile List<NodeId> lostMembers = List.of();

  NodeRuntime(ServerRuntime server, NodeParts<C, R> parts, CoreObserver observer) {
    this.server = server;
    this.parts = parts;
    coreHandle = parts.node.core();
    inbox = new NodeInbox(parts);
    loop =
        new NodeLoop<>(parts, new FormationObserver(coreHandle.id(), server.waiting(), observer));
    resources = new NodeResources(server, parts, loop);
    try {
      parts.callbacks.start(parts.node);
      parts.apply.start();
      parts.snapshots.start();
      parts.digests.writer().start();
      parts.apply.setAlarm();
    } catch (Throwable e) {
      close();
      throw e;
    }
  }

  /**
   * Adds this node to its server, and then starts its loop. In the other order, the transport would
   * drop the first reports of a seed, and a new group would wait an election timeout for the next.
   */
  void start() throws IOException {
    try {
      server.add(this);
    } catch (Throwable e) {
      try {
        startLoop(); // A server that is being closed may wait for the loop already.
      } catch (Throwable second) {
        e.addSuppressed(second);
      }
      throw e;
    }
    startLoop();
  }

  private void startLoop() {
    resources.ifOpen(() -> parts.node.loop().start(loop, loop::onFailure));
  }

  NodeParts<C, R> parts() {
    return parts;
  }

  CoreHandle coreHandle() {
    return coreHandle;
  }

  NodeInbox inbox() {
    return inbox;
  }

  /** Adds the meters and the state of this node to a measurement. */
  void addTo(MetricsCollector collector) {
    collector.add(parts.meters, coreHandle.status(), parts.memory.pendingBytes(), parts.isWitness);
    collector.add(StateSize.of(parts.stateMachine));
  }

  /** Passes an input of the server to the core. */
  void tell(Input input) {
    if (input instanceof Input.MembersLost lost) {
      lostMembers = lost.members();
      parts.permit.onMembersLost(lost.members());
    }
    coreHandle.tell(input);
  }

  /**
   * Prepares the node for its end. If it leads, it transfers the leadership. Otherwise clients
   * would wait for an election timeout after each planned restart. It also waits for the outcomes
   * of its commands, because nobody could learn them later.
   *
   * @return completes when the node can be closed
   */
  CompletableFuture<Void> handOver() {
    RaftRole role = coreHandle.status().role();
    AutomaticTransfer automatic = new AutomaticTransfer(null);
    // Another thread may have closed the loop of a leader, and still wait for its state machine.
    if (role != RaftRole.LEADER
        || !coreHandle.post(new LoopTask.Step(new Input.Transfer(automatic)))) {
      automatic.ended().complete(null);
    }
    CompletableFuture<Void> drained = new CompletableFuture<>();
    long limit =
        parts.node.workers().nanoTime() + parts.node.config().electionTimeout().toNanos();
    if (role == RaftRole.STOPPED || !coreHandle.post(new CommandDrain.Begin(drained, limit))) {
      drained.complete(null);
    }
    return CompletableFuture.allOf(automatic.ended(), drained);
  }

  /** Transfers the leadership, if this node leads, to the voter that the rule chooses. */
  void handOverToPreferred(SpreadRule rule) {
    CoreStatus status = coreHandle.status();
    NodeId preferred =
        status.role() == RaftRole.LEADER ? rule.choose(coreHandle.id(), status, lostMembers) : null;
    if (preferred != null && !preferred.equals(status.self())) {
      coreHandle.tell(new Input.Transfer(new AutomaticTransfer(preferred)));
    }
  }

  /** Returns the owner of the node's workers and files. */
  NodeResources resources() {
    return resources;
  }

  /** Closes the node; see {@link NodeResources#close}. */
  void close() {
    LogQueue.runAndFlush(() -> {
      if (NodeResources.close(List.of(resources), parts.node.workers())) {
        server.onNodeEnded();
      }
    });
  }

  /**
   * An observer that tells {@link WaitingGroups} how a node gets its members and its first leader.
   */
  private static final class FormationObserver implements CoreObserver {
    private final GroupId group;
    private final WaitingGroups waiting;
    private final CoreObserver next;
    private boolean isDone;

    FormationObserver(GroupId group, WaitingGroups waiting, CoreObserver next) {
      this.group = group;
      this.waiting = waiting;
      this.next = next;
    }

    @Override
    public void stepped(long now, Input input, RaftCore core) {
      next.stepped(now, input, core);
    }

    @Override
    public void flushed(long now, List<Effect> effects, RaftCore core) {
      if (!isDone) {
        if (effects.stream().anyMatch(Effect.ConfigurationChanged.class::isInstance)) {
          waiting.onConfiguration(group, core.status());
        }
        if (core.leader() != null && !core.status().configuration().isEmpty()) {
          isDone = true;
          waiting.onLeader(group);
        }
      }
      next.flushed(now, effects, core);
    }
  }
}
