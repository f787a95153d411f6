// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.StateMachine;
import io.quorate.core.StartingPoint;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.ReturningCallers;
import io.quorate.runtime.metrics.CommandMeter;
import io.quorate.runtime.request.UserCalls;
import io.quorate.runtime.snapshot.SnapshotParts;
import io.quorate.session.SkippedCommands;
import java.util.concurrent.CompletableFuture;

/**
 * Builds the parts of one node that call its state machine, and answers other threads' questions
 * about them.
 */
public final class ApplyParts<C, R> {
  private final NodeContext node;
  private final StateMachineGate gate = new StateMachineGate();
  private final CommandApplier<C, R> commands;
  private final DigestTimes digests;
  private final ApplyWorker<C, R> applier;

  /** The state machine has applied entries before this start. */
  private final boolean hasState;

  private final ReturningCallers callers;

  public ApplyParts(
      NodeContext node,
      Application<C, R> application,
      RestoredState restored,
      SnapshotParts snapshots,
      UserCalls userCalls,
      CommandMeter meter) {
    this.node = node;
    StateMachine<C, R> stateMachine = application.stateMachine();
    StartingPoint start = restored.start();
    hasState = !application.isWitness() && start.lastApplied() > 0;
    commands = new CommandApplier<>(
        application,
        node.loop(),
        start.log(),
        restored.sessions(),
        restored.version(),
        node.self());
    digests = new DigestTimes(stateMachine, node.core(), start.lastApplied());
    StateCapture capture =
        new StateCapture(node, stateMachine, commands, snapshots, userCalls, restored);
    callers = new ReturningCallers(node.loop());
    applier = new ApplyWorker<>(node, gate, commands, meter, capture, digests, callers);
  }

  /** Returns the way to the loop for the commands of the application. */
  public ReturningCallers callers() {
    return callers;
  }

  public void start() {
    node.start(node.applier(), applier);
  }

  /**
   * Lets the applier set its alarm, which it does only after a batch. A snapshot may become due by
   * time.
   */
  public void setAlarm() {
    if (hasState) {
      node.applier().post(new ApplyWorker.Barrier(new CompletableFuture<>()));
    }
  }

  /** Returns the index of the last applied entry, even in the middle of a batch. */
  public long appliedIndex() {
    return commands.appliedIndex();
  }

  /** Returns the commands that were not applied, at least up to {@link #appliedIndex}. */
  public SkippedCommands skipped() {
    return commands.skipped();
  }

  /**
   * Takes the first digest after the node has caught up, and returns whether the state machine has
   * digests. Only a query may call this.
   */
  public boolean onCaughtUp() {
    return digests.onCaughtUp();
  }

  /** Returns a future that completes when the applier has answered the requests that it has. */
  public CompletableFuture<Void> whenAnswered() {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    if (!node.applier().post(new ApplyWorker.Barrier(answered))) {
      answered.complete(null);
    }
    return answered;
  }

  /**
   * Allows no further call of the state machine. Returns a future that completes when the present
   * call has ended.
   */
  public CompletableFuture<Void> endCalls() {
    return gate.close();
  }

  /** Logs the exception of a command that has no outcome here, because the node stops. */
  public void logFailure() {
    applier.logFailure();
  }
}
