// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.OverloadedException;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Requests that the core or the leader has refused. They fail, or begin again after a pause until
 * one attempt succeeds or their deadline has passed.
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

  private final CoreHandle coreHandle;
  private final Workers workers;
  private final CallbackExecutor callbacks;
  private final Queue soon = new Queue(10);

  /** Requests that have met an overloaded leader. */
  private final Queue later = new Queue(500);

  private String stopReason = "failed";

  /** Reason that the leader of {@link #overloadTerm} gave for its last refusal of commands. */
  private String overload = "";

  private long overloadTerm = -1;

  public RefusedRequests(CoreHandle coreHandle, Workers workers, CallbackExecutor callbacks) {
    this.coreHandle = coreHandle;
    this.workers = workers;
    this.callbacks = callbacks;
  }

  /** Sets the reason that later requests get, because the server has stopped. */
  public void onStopped(String reason) {
    stopReason = reason;
  }

  /** Handles a refusal: the request fails, or begins again when there may be another leader. */
  public void onRefused(PendingRequest<?> request, Refusal reason) {
    // A switch would initialize a hidden class here, for which a stop may have no memory.
    if (reason == Refusal.STOPPED) {
      callbacks.fail(request, request.stopped(stopReason));
    } else if (reason == Refusal.TOO_MANY) {
      callbacks.fail(request, new OverloadedException(whyOverloaded(request)));
    } else if (reason == Refusal.STALLED) {
      callbacks.fail(request, FollowerRejections.ofStall(coreHandle.status()));
    } else if (reason == Refusal.DISK_FULL) {
      callbacks.fail(request, FollowerRejections.ofFullDisks(coreHandle.status()));
    } else if (coreHandle.isRemoved()) {
      callbacks.fail(request, request.removed());
    } else {
      add(request); // This server is not the leader, or is transferring its leadership.
    }
  }

  /** Notes why the leader of this term is about to refuse commands of this server. */
  public void onLeaderOverloaded(long term, String reason) {
    overloadTerm = term;
    overload = reason;
  }

  private String whyOverloaded(PendingRequest<?> request) {
    if (!(request instanceof Proposal)) {
      return "too many requests wait for the leader";
    }
    return overloadTerm == coreHandle.status().term()
        ? overload
        : "too many requests wait for the leader, or servers cannot store entries";
  }

  /** Returns whether no request waits for a leader, because the cluster has removed this server. */
  public boolean isRemoved() {
    return coreHandle.isRemoved();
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
