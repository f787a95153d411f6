// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.core.Proposal;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Requests that no leader has at present. They begin again after a pause, until one succeeds or
 * their deadline has passed.
 */
public final class RefusedRequests {
  /** Requests with the same pause, which begins with the first one. */
  private final class Queue {
    private final long pause;
    private List<LoopTask> waiting = new ArrayList<>();
    private long dueAt = Long.MAX_VALUE;

    Queue(long millis) {
      this.pause = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    void add(LoopTask request) {
      if (waiting.isEmpty()) {
        dueAt = workers.nanoTime() + pause;
      }
      waiting.add(request);
    }

    List<LoopTask> takeDue(long now) {
      if (now - dueAt < 0) {
        return List.of();
      }
      List<LoopTask> due = waiting;
      waiting = new ArrayList<>();
      dueAt = Long.MAX_VALUE;
      return due;
    }
  }

  private final Workers workers;
  private final Queue soon = new Queue(10);

  /** Requests that have met an overloaded leader. */
  private final Queue later = new Queue(500);

  public RefusedRequests(Workers workers) {
    this.workers = workers;
  }

  public void add(PendingRequest<?> request) {
    soon.add(request);
  }

  /** Adds a request that begins again after a longer pause. */
  public void addForLater(PendingRequest<?> request) {
    later.add(request);
  }

  /** Ends the pause of all requests but those for later. */
  public void hasten() {
    if (!soon.waiting.isEmpty()) {
      soon.dueAt = workers.nanoTime();
    }
  }

  /** Removes and returns the commands, except those for later. */
  public List<Proposal> takeProposals() {
    List<Proposal> proposals = soon.waiting.stream()
        .filter(Proposal.class::isInstance)
        .map(Proposal.class::cast)
        .toList();
    soon.waiting.removeIf(Proposal.class::isInstance);
    return proposals;
  }

  /** Returns the time at which {@link #takeDue} returns requests, or Long.MAX_VALUE. */
  public long deadline() {
    return Math.min(soon.dueAt, later.dueAt);
  }

  /** Removes and returns the requests after their pause. */
  public List<LoopTask> takeDue(long now) {
    List<LoopTask> due = soon.takeDue(now);
    List<LoopTask> old = later.takeDue(now);
    return old.isEmpty() ? due : Stream.concat(due.stream(), old.stream()).toList();
  }
}
