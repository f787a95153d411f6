// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.OutcomeUnknownException;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.Refusal;
import io.quorate.core.api.StopReason;
import io.quorate.runtime.admin.CommittedConfigurations;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.proposal.AutomaticEntries;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The loop of one group: {@link TaskHandler} gives the core its inputs, and {@link EffectHandler}
 * carries out its effects. While the loop is busy, tasks gather in its queue. The next batch takes
 * them all, and the core answers them with one flush.
 */
final class NodeLoop<C, R> implements Workers.Handler<LoopTask> {
  private static final SafeLogger LOG = SafeLogger.limited(NodeLoop.class);
  private static final long CLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  static {
    // A stop needs these classes. Without memory, their initialization would fail for good.
    var _ = List.of(
        StopReason.CLOSED, Refusal.STOPPED, OutcomeUnknownException.ofRepeat(), Printable.line(""));
  }

  private final NodeParts<C, R> parts;
  private final RaftCore core;
  private final Workers workers;
  private final CoreDriver driver;
  private final CommandDrain drain;
  private final TaskHandler<C, R> taskHandler;
  private final EffectHandler<C, R> effects;
  private final AutomaticEntries automaticEntries;
  private final ApplyProgress progress;
  private final CommittedConfigurations configurations;

  private long clockReadAt = -CLOCK_NANOS;

  /** The core has stopped, or is broken and cannot be stopped. */
  private boolean stopped;

  NodeLoop(NodeParts<C, R> parts, CoreObserver observer) {
    this.parts = parts;
    core = parts.core;
    workers = parts.node.workers();
    driver = new CoreDriver(core, observer);
    drain = new CommandDrain(parts.proposals.open());
    automaticEntries = new AutomaticEntries(core, parts.apply);
    taskHandler = new TaskHandler<>(parts, driver, drain, automaticEntries);
    effects = new EffectHandler<>(parts);
    configurations = new CommittedConfigurations(core, parts.observer);
    progress = new ApplyProgress(core, parts.node, parts.apply);
  }

  @Override
  public long handle(List<LoopTask> tasks) {
    long now;
    long deadline;
    synchronized (core) {
      parts.leaseReads.pause();
      now = workers.nanoTime();
      giveInputs(tasks, now);
      for (Effect effect : driver.flush(now)) {
        effects.carryOut(effect);
      }
      boolean mayServe = parts.seeds.mayServe();
      parts.leaderServices.onApplied(parts.apply.appliedIndex(), mayServe);
      parts.changes.readNext(core, parts.apply.appliedIndex());
      if (mayServe) {
        parts.leaseReads.resume(core);
      }
      deadline = tick(now);
    }
    return Math.min(deadline, parts.memory.afterBatch(parts.apply.appliedIndex(), now));
  }

  /**
   * Lets each part do what is due after the effects, and returns the earliest deadline. Most parts
   * only compare a number, which costs far less than a call through a common interface would.
   */
  private long tick(long now) {
    long next = parts.permit.nextDeadline(core, now);
    parts.gate.afterFlush();
    configurations.afterFlush();
    next = Math.min(next, parts.requests.tick(now));
    next = Math.min(next, parts.queuedReads.tick(now));
    next = Math.min(next, parts.proposals.forwarding().tick(now));
    next = Math.min(next, parts.proposals.order().tick(now));
    next = Math.min(next, parts.refused.deadline());
    next = Math.min(next, parts.admin.deadline());
    next = Math.min(next, parts.announcer.deadline());
    next = Math.min(next, parts.catchUp.tick(now));
    next = Math.min(next, parts.service.tick(now));
    next = Math.min(next, parts.leaderServices.tick(now));
    next = Math.min(next, parts.rules.deadline(now));
    if (!parts.rules.holdsCommands()) {
      next = Math.min(next, automaticEntries.deadline(now));
    }
    next = Math.min(next, progress.deadline());
    parts.coalescing.afterFlush(now);
    return Math.min(next, drain.tick(now));
  }

  private void giveInputs(List<LoopTask> tasks, long now) {
    // Register the requests first. Then each of them ends, even if something fails below.
    registerRequests(tasks);
    readClock(now);
    Consumer<Input> toCore = input -> driver.step(now, input);
    parts.service.beforeTasks(now, toCore);
    taskHandler.take(tasks, now);
    parts.admin.beforeFlush(now, toCore);
    parts.announcer.beforeFlush(now, toCore);
    if (!parts.rules.holdsCommands()) {
      automaticEntries.beforeFlush(now, toCore);
    }
    parts.coalescing.beforeFlush(now, toCore);
    progress.beforeFlush(now, toCore);
    // After a pause, the queue may hold a heartbeat, which proves that the leader was not silent.
    // So the core takes the messages before it learns the time (K3).
    if (now - core.nextDeadline() >= 0 && parts.permit.acquireIfNeeded(core)) {
      driver.step(now, new Input.TimePassed());
    }
  }

  /** Reports the wall clock to the core, before the core answers others or appends entries. */
  private void readClock(long now) {
    if (now - clockReadAt >= CLOCK_NANOS) {
      clockReadAt = now;
      driver.step(now, new Input.ClockRead(workers.clockMillis()));
    }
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
        stop(new StopReason(reason));
      }
      registerRequests(tasks);
      drain.endAll(tasks);
    }
  }

  /** Stops the core and fails the open requests after the workers of the node have been closed. */
  void end() {
    synchronized (core) {
      if (!effects.hasEnded()) {
        effects.end(StopReason.CLOSED.text());
        stop(StopReason.CLOSED);
      }
    }
  }

  /**
   * Stops the core. Drops its last messages and writes, because the node must promise nothing more.
   */
  private void stop(StopReason reason) {
    parts.permit.end();
    try {
      long now = workers.nanoTime();
      driver.step(now, new Input.Failed(reason));
      for (Effect effect : driver.flush(now)) {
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

  /** Removes and returns the requests that are still open. */
  List<PendingRequest<?>> takeOpenRequests() {
    synchronized (core) {
      List<PendingRequest<?>> rest = parts.requests.takeOpen();
      rest.removeIf(PendingRequest::isEnded);
      return rest;
    }
  }

  private void registerRequests(List<LoopTask> tasks) {
    for (LoopTask task : tasks) {
      if (task instanceof PendingRequest<?> request) {
        parts.requests.add(request);
      }
    }
  }
}
