// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.service;

import io.quorate.LeaderService;
import io.quorate.model.RaftRole;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The services that run on this server only while it leads. They start after the state machine has
 * applied the first entry of the new term, and with it everything from earlier terms.
 */
public final class LeaderServiceRegistry implements NodeObserver {
  private static final long NONE = Long.MAX_VALUE;

  private final CoreHandle coreHandle;
  private final Workers workers;
  private final CallbackExecutor callbacks;

  /** Term that this server leads, or 0. Only the loop uses this field and the next one. */
  private long ledTerm;

  /** Index of the entry that must be applied before the services start, or {@link #NONE}. */
  private long awaited = NONE;

  /** A runner may wait for the repetition of a failed start. */
  private volatile boolean hasRetries;

  // Guarded by this.
  private final List<LeaderServiceRunner> runners = new ArrayList<>();
  private long runningTerm;
  private boolean closed;

  public LeaderServiceRegistry(CoreHandle coreHandle, Workers workers, CallbackExecutor callbacks) {
    this.coreHandle = coreHandle;
    this.workers = workers;
    this.callbacks = callbacks;
  }

  /** Adds a service. Starts it if this server leads already. */
  public synchronized LeaderService.Registration add(LeaderServiceRunner.Start service) {
    runners.removeIf(LeaderServiceRunner::isClosed);
    LeaderServiceRunner runner =
        new LeaderServiceRunner(service, workers, callbacks, this::onFailed);
    if (closed) {
      runner.close();
    } else {
      runners.add(runner);
      runner.runIn(runningTerm);
    }
    return runner;
  }

  @Override
  public void on(NodeEvent event) {
    if (event instanceof NodeEvent.RoleChanged changed) {
      long term = changed.role() == RaftRole.LEADER ? changed.term() : 0;
      if (term != ledTerm) {
        ledTerm = term;
        runIn(0);
        // This server appends to its log alone as long as it leads. So once it has applied its
        // present log, it has applied the first entry of its term.
        awaited = term == 0 ? NONE : coreHandle.status().last().index();
      }
    } else if (event instanceof NodeEvent.Failed) {
      ledTerm = 0;
      awaited = NONE;
      runIn(0);
    }
  }

  /**
   * Starts the services if the state machine has now applied enough, and stops them while the node
   * must not serve.
   */
  public void onApplied(long index, boolean mayServe) {
    if (!mayServe) {
      awaited = awaited == NONE ? index : awaited;
      runIn(0);
    } else if (index >= awaited) {
      awaited = NONE;
      runIn(ledTerm);
    }
  }

  private void onFailed() {
    hasRetries = true;
    coreHandle.post(new LoopTask.Wake());
  }

  /** Repeats the failed starts whose pauses have ended. Returns the time of the next call. */
  public long tick(long now) {
    return hasRetries ? retry(now) : Long.MAX_VALUE;
  }

  private synchronized long retry(long now) {
    hasRetries = false; // First, so that a start which fails meanwhile sets it again.
    long next = Long.MAX_VALUE;
    for (LeaderServiceRunner runner : List.copyOf(runners)) {
      next = Math.min(next, runner.retryIfDue(now));
    }
    if (next != Long.MAX_VALUE) {
      hasRetries = true;
    }
    return next;
  }

  /** Returns why a service does not run although this server leads, or null. */
  public synchronized @Nullable String whyFailing() {
    return runners.stream()
        .map(LeaderServiceRunner::whyFailing)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private synchronized void runIn(long term) {
    if (term != runningTerm && !closed) {
      runningTerm = term;
      runners.forEach(runner -> runner.runIn(term));
    }
  }

  /** Closes all services. Returns a future that completes when they are closed. */
  public synchronized CompletableFuture<Void> close() {
    closed = true;
    runners.forEach(LeaderServiceRunner::close);
    return CompletableFuture.allOf(
        runners.stream().map(LeaderServiceRunner::ended).toArray(CompletableFuture<?>[]::new));
  }
}
