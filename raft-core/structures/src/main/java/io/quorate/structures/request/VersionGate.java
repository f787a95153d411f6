// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.UnavailableException;
import io.quorate.structures.state.Question;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Finds out the version of the group. Safe for use by any thread. */
public final class VersionGate {
  /** A new group raises its version within some heartbeats after its first election. */
  private static final int MAX_LOOKS = 200;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Group group;
  private final Scheduler scheduler;
  private final AtomicInteger known = new AtomicInteger(1);
  private volatile long nextRefreshAt;
  private volatile boolean isClosed;

  private final Set<CompletableFuture<Void>> waiting = ConcurrentHashMap.newKeySet();

  public VersionGate(Group group, Scheduler scheduler) {
    this.group = group;
    this.scheduler = scheduler;
    this.nextRefreshAt = scheduler.nanos();
  }

  public boolean has(int version) {
    return known.get() >= version;
  }

  /** Looks for a raise of the version now and then, for a caller that also works without it. */
  public void refresh() {
    if (scheduler.nanos() - nextRefreshAt >= 0) {
      nextRefreshAt = scheduler.nanos() + Scheduler.MAX_DELAY_NANOS;
      CompletableFuture<?> unused = pass(3);
    }
  }

  /** Forgets version 3 after a refusal, because a restore can bring version 2 back. */
  public void doubt() {
    nextRefreshAt = scheduler.nanos() + Scheduler.MAX_DELAY_NANOS;
    known.accumulateAndGet(2, Math::min);
  }

  /** Succeeds if the group has this version. It fails like a read, or with the reason for users. */
  @SuppressWarnings("CollectionUndefinedEquality") // Each caller has a future of its own.
  public CompletableFuture<Void> pass(int version) {
    CompletableFuture<Void> passed = new CompletableFuture<>();
    if (has(version)) {
      passed.complete(null);
      return passed;
    }
    waiting.add(passed);
    CompletableFuture<?> unused = passed.whenComplete((any, failure) -> waiting.remove(passed));
    if (isClosed) {
      close();
    }
    look(version, passed, MAX_LOOKS);
    return passed;
  }

  /** Fails the callers that wait, because the timer is about to drop their next look. */
  public void close() {
    isClosed = true;
    waiting.forEach(passed -> passed.completeExceptionally(Failures.closed()));
  }

  private void look(int version, CompletableFuture<Void> passed, int looksLeft) {
    CompletableFuture<?> unused = group.read(new Question.Version()).whenComplete((answer, e) -> {
      if (e != null) {
        passed.completeExceptionally(
            Failures.isFromOldServer(e) ? Failures.oldVersion(version) : e);
      } else if (answer.number() >= version) {
        known.accumulateAndGet((int) answer.number(), Math::max);
        passed.complete(null);
      } else if (answer.number() != Question.Version.RISING) {
        passed.completeExceptionally(Failures.oldVersion(version));
      } else if (looksLeft == 0) {
        passed.completeExceptionally(
            new UnavailableException("the new group has not yet reached version " + version
                + ": start all its servers with this release"));
      } else {
        scheduler.schedule(() -> look(version, passed, looksLeft - 1), PAUSE_NANOS);
      }
    });
  }
}
