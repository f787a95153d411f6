// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.UnavailableException;
import io.quorate.structures.state.Question;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Finds out whether the group has version 2, which it then keeps. Safe for use by any thread. */
final class VersionGate {
  /** A new group raises its version within some heartbeats after its first election. */
  private static final int MAX_LOOKS = 200;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Group group;
  private final Scheduler scheduler;
  private volatile boolean isOpen;
  private volatile boolean isClosed;

  private final Set<CompletableFuture<Void>> waiting = ConcurrentHashMap.newKeySet();

  VersionGate(Group group, Scheduler scheduler) {
    this.group = group;
    this.scheduler = scheduler;
  }

  boolean isOpen() {
    return isOpen;
  }

  /** Succeeds if the group has version 2. It fails like a read, or with the reason for users. */
  @SuppressWarnings("CollectionUndefinedEquality") // Each caller has a future of its own.
  CompletableFuture<Void> pass() {
    CompletableFuture<Void> passed = new CompletableFuture<>();
    if (isOpen) {
      passed.complete(null);
      return passed;
    }
    waiting.add(passed);
    CompletableFuture<?> unused = passed.whenComplete((any, failure) -> waiting.remove(passed));
    if (isClosed) {
      close();
    }
    look(passed, MAX_LOOKS);
    return passed;
  }

  /** Fails the callers that wait, because the timer is about to drop their next look. */
  void close() {
    isClosed = true;
    waiting.forEach(passed -> passed.completeExceptionally(Failures.closed()));
  }

  private void look(CompletableFuture<Void> passed, int looksLeft) {
    CompletableFuture<?> unused = group.read(new Question.Version()).whenComplete((answer, e) -> {
      if (e != null) {
        passed.completeExceptionally(Failures.isFromOldServer(e) ? Failures.oldVersion() : e);
      } else if (answer.number() >= 2) {
        isOpen = true;
        passed.complete(null);
      } else if (answer.number() != Question.Version.RISING) {
        passed.completeExceptionally(Failures.oldVersion());
      } else if (looksLeft == 0) {
        passed.completeExceptionally(
            new UnavailableException(
                "the new group has not yet reached version 2: start all its servers with this release"));
      } else {
        scheduler.schedule(() -> look(passed, looksLeft - 1), PAUSE_NANOS);
      }
    });
  }
}
