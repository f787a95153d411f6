// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.ReadConsistency;
import io.quorate.core.Effect;
import io.quorate.core.Input;
import io.quorate.core.Proposal;
import io.quorate.core.RaftCore;
import io.quorate.core.ReadRequest;
import io.quorate.core.Refusal;
import io.quorate.message.AdminRequest;
import io.quorate.message.AdminResponse;
import io.quorate.message.Propose;
import io.quorate.message.ProposeResponse;
import io.quorate.runtime.admin.AdminRouter;
import io.quorate.runtime.admin.Announcer;
import io.quorate.runtime.admin.PendingDecision;
import io.quorate.runtime.admin.PendingForce;
import io.quorate.runtime.admin.PendingReconfiguration;
import io.quorate.runtime.admin.PendingTransfer;
import io.quorate.runtime.apply.CommandApplier;
import io.quorate.runtime.backpressure.UnwrittenBytes;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.multigroup.ElectionTurn;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.proposal.ProposalRouter;
import io.quorate.runtime.read.ChangeFeed;
import io.quorate.runtime.read.ChangeReading;
import io.quorate.runtime.read.LeaseReads;
import io.quorate.runtime.read.PendingFeedRead;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.read.WaitingReads;
import io.quorate.runtime.request.Obstacles;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.request.RefusedRequests;
import io.quorate.runtime.request.RequestTracker;
import io.quorate.runtime.request.UserCalls;
import io.quorate.runtime.service.LeaderServiceRegistry;
import io.quorate.runtime.snapshot.PendingSnapshot;
import io.quorate.runtime.worker.Failures;
import io.quorate.runtime.worker.RedirectableLogger;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The loop of one group: it passes inputs to the core, and the effects of the core to
 * {@link EffectHandler}. While the loop is busy, tasks gather in its queue. The next batch takes
 * them all, and the core answers them with one flush.
 */
final class NodeLoop<C, R> implements Workers.Handler<LoopTask> {
  private static final RedirectableLogger LOG = RedirectableLogger.of(NodeLoop.class);
  private static final long CLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Commands of another server for the leader. */
  record Proposed(Propose message) implements LoopTask {}

  /** The leader's answer to commands of this server. */
  record Answered(ProposeResponse answer) implements LoopTask {}

  /** A membership change or a transfer that another server requests from the leader. */
  record Asked(AdminRequest message) implements LoopTask {}

  /** The leader's answer to a membership change or a transfer. */
  record Told(AdminResponse answer) implements LoopTask {}

  /**
   * The node will be closed. It begins with no further command, and completes the future when all
   * earlier ones have an outcome, or at this time.
   */
  record Drain(CompletableFuture<Void> drained, long limit) implements LoopTask {}

  private final RaftCore core;
  private final CoreObserver observer;
  private final Workers workers;
  private final Workers.Worker<ApplierTask> applier;
  private final LongSupplier appliedIndex;
  private final NodeInbox inbox;
  private final UnwrittenBytes unwritten;
  private final RequestTracker requests;
  private final RefusedRequests refused;
  private final ProposalRouter<C, R> proposals;
  private final AdminRouter adminRequests;
  private final Announcer announcer;
  private final WaitingReads waitingReads;
  private final LeaseReads leaseReads;
  private final LeaderServiceRegistry leaderServices;
  private final ChangeFeed changes;
  private final UserCalls userCalls;
  private final EffectHandler<C, R> effects;
  private final ElectionTurn turn;
  private long progressReportedAt;
  private long clockReadAt = -CLOCK_NANOS;
  private @Nullable Drain drain;

  /** The core has stopped, or is broken and cannot be stopped. */
  private boolean stopped;

  /**
   * Creates the loop.
   *
   * @param appliedIndex returns the index of the last applied entry, even in the middle of a batch
   */
  NodeLoop(
      RaftCore core,
      CoreObserver observer,
      Workers workers,
      Workers.Worker<ApplierTask> applier,
      LongSupplier appliedIndex,
      NodeInbox inbox,
      UnwrittenBytes unwritten,
      RequestTracker requests,
      RefusedRequests refused,
      ProposalRouter<C, R> proposals,
      AdminRouter adminRequests,
      Announcer announcer,
      WaitingReads waitingReads,
      LeaseReads leaseReads,
      LeaderServiceRegistry leaderServices,
      ChangeFeed changes,
      UserCalls userCalls,
      EffectHandler<C, R> effects,
      ElectionTurn turn) {
    this.core = core;
    this.observer = observer;
    this.workers = workers;
    this.applier = applier;
    this.appliedIndex = appliedIndex;
    this.inbox = inbox;
    this.unwritten = unwritten;
    this.requests = requests;
    this.refused = refused;
    this.proposals = proposals;
    this.adminRequests = adminRequests;
    this.announcer = announcer;
    this.waitingReads = waitingReads;
    this.leaseReads = leaseReads;
    this.leaderServices = leaderServices;
    this.changes = changes;
    this.userCalls = userCalls;
    this.effects = effects;
    this.turn = turn;
  }

  @Override
  public long handle(List<LoopTask> tasks) {
    synchronized (core) {
      leaseReads.pause();
      long now = workers.nanoTime();
      // Register the requests first. Then each of them ends, even if something fails below.
      registerRequests(tasks);
      readClock(now);
      take(tasks, now);
      take(refused.takeDue(now), now);
      adminRequests.giveToLeader(now, input -> step(now, input));
      announcer.announce(now, input -> step(now, input));
      reportProgress(now);
      // After a pause, the queue may hold a heartbeat, which proves that the leader was not silent.
      // So the core takes the messages before it learns the time (K3).
      if (now - core.nextDeadline() >= 0 && turn.mayPassTime(core)) {
        step(now, new Input.TimePassed());
      }
      flush(now).forEach(effects::carryOut);
      leaderServices.onApplied(appliedIndex.getAsLong());
      changes.readNext(core, appliedIndex.getAsLong());
      leaseReads.resume(core);
      long deadline = Math.min(turn.nextDeadline(core, now), requests.sweep(now));
      deadline =
          Math.min(deadline, Math.min(refused.deadline(), proposals.forwarding().sweep(now)));
      deadline = Math.min(deadline, Math.min(adminRequests.deadline(), announcer.deadline()));
      return Math.min(deadline, checkDrain(now));
    }
  }

  /** Reports the wall clock to the core, before the core answers others or appends entries. */
  private void readClock(long now) {
    if (now - clockReadAt >= CLOCK_NANOS) {
      clockReadAt = now;
      step(now, new Input.ClockRead(workers.clockMillis()));
    }
  }

  /**
   * Reports the last applied entry to the core. A large batch may take long, but the state machine
   * does not hang as long as this index rises.
   */
  private void reportProgress(long now) {
    if (now - progressReportedAt >= PROGRESS_NANOS) {
      progressReportedAt = now;
      step(now, new Input.Applied(appliedIndex.getAsLong()));
    }
  }

  private void begin(Drain begun) {
    if (drain == null) {
      drain = begun;
    } else {
      CompletableFuture<Void> unused = drain.drained.thenRun(() -> begun.drained.complete(null));
    }
  }

  /** Ends the drain if it is over. Returns the time of the next check. */
  private long checkDrain(long now) {
    if (drain == null || drain.drained.isDone()) {
      return Long.MAX_VALUE;
    }
    if (proposals.open().isAwaited() && now - drain.limit < 0) {
      return drain.limit;
    }
    drain.drained.complete(null);
    return Long.MAX_VALUE;
  }

  /** Stops the node because the loop has failed. Requests that arrive later fail too. */
  void onFailure(Throwable failure, List<LoopTask> tasks) {
    synchronized (core) {
      String reason = "unexpected failure: " + Failures.describe(failure);
      if (!effects.hasEnded()) {
        Failures.log(LOG, reason, failure);
        // End the requests first, because the core may be unable to stop.
        effects.carryOut(new Effect.Stopped(reason));
      }
      if (!stopped) {
        stop(reason);
      }
      registerRequests(tasks);
      endDrains(tasks);
    }
  }

  /** Ends all drains, because nobody can wait for outcomes any more. */
  private void endDrains(List<LoopTask> tasks) {
    if (drain != null) {
      drain.drained.complete(null);
    }
    for (LoopTask task : tasks) {
      if (task instanceof Drain begun) {
        begun.drained.complete(null);
      }
    }
  }

  /** Stops the core and fails the open requests after the workers of the node have been closed. */
  void end(String reason) {
    synchronized (core) {
      if (!effects.hasEnded()) {
        effects.end(reason);
        stop(reason);
      }
    }
  }

  /**
   * Stops the core. Drops its last messages and writes, because the node must promise nothing more.
   */
  private void stop(String reason) {
    turn.end();
    try {
      long now = workers.nanoTime();
      step(now, new Input.Failed(reason));
      for (Effect effect : flush(now)) {
        if (!(effect instanceof Effect.Send || effect instanceof Effect.Persist)) {
          effects.carryOut(effect);
        }
      }
      stopped = true;
    } catch (OutOfMemoryError e) {
      Failures.log(LOG, "the core could not stop; the next batch tries again", e);
    } catch (Throwable e) {
      // The state of the core may be inconsistent now. All requests have ended nevertheless.
      stopped = true;
      Failures.log(LOG, "the core failed to stop", e);
    }
  }

  /** Fails the requests that are still open, on the caller's thread. */
  void failOpenRequests(String reason) {
    List<PendingRequest<?>> rest;
    synchronized (core) {
      rest = requests.takeOpen();
    }
    rest.forEach(request -> request.fail(request.stopped(reason)));
  }

  private void step(long now, Input input) {
    core.step(now, input);
    observer.stepped(now, input, core);
  }

  private List<Effect> flush(long now) {
    List<Effect> flushed = core.flush(now);
    observer.flushed(now, flushed, core);
    return flushed;
  }

  private void registerRequests(List<LoopTask> tasks) {
    for (LoopTask task : tasks) {
      if (task instanceof PendingRequest<?> request) {
        requests.add(request);
      }
    }
  }

  private void take(List<LoopTask> tasks, long now) {
    List<Proposal> toPropose = new ArrayList<>(tasks.size());
    List<ReadRequest> reads = new ArrayList<>();
    takeRejected(tasks);
    for (LoopTask task : tasks) {
      if (task instanceof LoopTask.Step step) {
        takeInput(step.input(), now);
      } else if (task instanceof Proposed proposed) {
        inbox.onTaken(proposed.message);
        toPropose.addAll(proposals.ofFollowers().take(proposed.message));
      } else if (task instanceof Answered answered) {
        proposals.forwarding().onAnswer(answered.answer);
      } else if (task instanceof Asked asked) {
        takeAsked(asked.message, now);
      } else if (task instanceof Told told) {
        adminRequests.onAnswer(told.answer, now);
      } else if (task instanceof Drain begun) {
        begin(begun);
      } else if (task instanceof ChangeReading.Done read) {
        requests.onAnswered(read.answeredBytes());
        changes.onRead(read.unanswered());
      } else if (!(task instanceof ElectionTurn.Granted
          || task instanceof CommandApplier.Rejected)) {
        begin(task, toPropose, reads, now);
      }
    }
    // No other input may come between this check and the proposals. Otherwise the core could lose
    // its leadership there, and the next leader would get a fenced command.
    toPropose.removeIf(this::isFencedOff);
    if (!toPropose.isEmpty()) {
      step(now, new Input.Proposals(toPropose));
    }
    if (!reads.isEmpty()) {
      step(now, new Input.Reads(reads));
    }
  }

  /**
   * Handles the commands that were not applied before any other task. Otherwise a new command could
   * get a number in a session that has ended.
   */
  private void takeRejected(List<LoopTask> tasks) {
    for (LoopTask task : tasks) {
      if (task instanceof CommandApplier.Rejected rejected) {
        proposals.open().onRejected(rejected.proposal());
      }
    }
  }

  /** Returns whether the leadership of a proposal has ended, and fails the proposal then. */
  private boolean isFencedOff(Proposal proposal) {
    if (proposal instanceof PendingProposal<?, ?> own && own.isFencedOff(core)) {
      userCalls.fail(own, own.fencedOff());
      return true;
    }
    return false;
  }

  /**
   * Begins with a user's request. Collects proposals and reads, because the core takes all of them
   * together.
   */
  private void begin(LoopTask task, List<Proposal> toPropose, List<ReadRequest> reads, long now) {
    if (task instanceof PendingRequest<?> request && request.isOver()) {
      return;
    }
    if (task instanceof PendingProposal<?, ?> proposal && drain != null) {
      userCalls.fail(proposal, proposal.stopped("closed"));
    } else if (task instanceof PendingProposal<?, ?> proposal) {
      if (proposals.open().begin(proposal)) {
        toPropose.add(proposal);
      }
    } else if (task instanceof PendingRead<?> read) {
      beginRead(read, reads);
    } else if (task instanceof PendingFeedRead<?> reader) {
      changes.add(reader);
    } else if (task instanceof PendingReconfiguration change) {
      adminRequests.add(change, now);
    } else if (task instanceof PendingTransfer transfer) {
      adminRequests.add(transfer, now);
    } else if (task instanceof PendingForce force) {
      step(now, new Input.Force(force));
    } else if (task instanceof PendingDecision decision) {
      step(now, new Input.Decide(decision));
    } else if (task instanceof PendingSnapshot snapshot) {
      applier.post(snapshot);
    } else {
      throw new IllegalStateException("unhandled task: " + task);
    }
  }

  private void takeInput(Input input, long now) {
    if (input instanceof Input.Received received) {
      inbox.onTaken(received.message());
    } else if (input instanceof Input.Persisted persisted) {
      unwritten.onPersisted(persisted.sequence());
    }
    step(now, input);
  }

  private void takeAsked(AdminRequest message, long now) {
    Input input = adminRequests.take(message);
    if (input != null) {
      step(now, input);
    }
  }

  /**
   * Adds a read to those that the core must confirm. A read that needs no confirmation only waits
   * for its index.
   */
  private void beginRead(PendingRead<?> read, List<ReadRequest> toConfirm) {
    ReadConsistency consistency = read.consistency();
    if (read.isInQueue()) {
      return; // The lease has allowed it.
    }
    if (consistency instanceof ReadConsistency.Local) {
      waitingReads.add(0, List.of(read));
    } else if (consistency instanceof ReadConsistency.AtLeast atLeast) {
      Refusal obstacle = Obstacles.toRead(atLeast.index(), core, workers.nanoTime());
      if (obstacle == null) {
        waitingReads.add(atLeast.index(), List.of(read));
      } else {
        effects.carryOut(new Effect.ReadsFailed(List.of(read), obstacle, null));
      }
    } else {
      toConfirm.add(read);
    }
  }
}
