// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.ReadConsistency;
import io.quorate.core.api.CoreStatus;
import io.quorate.model.RaftRole;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.worker.Durations;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The read that proves that a node has applied everything that was committed when it started. The
 * loop begins it as soon as the node knows a leader, and repeats it until it succeeds. So the first
 * question about the health finds the proof.
 */
public final class CatchUpRead {
  private static final long NEVER = Long.MAX_VALUE;

  private final NodeContext node;
  private final LeaderMonitor leader;
  private final Supplier<Boolean> takeDigest;
  private final AtomicInteger open = new AtomicInteger();

  /** Time at which this node had first caught up and had a digest of that state. */
  private volatile long digestedAt = NEVER;

  // Only the loop uses these fields: the term of the last read, and the earliest time of the next.
  private long term;
  private long retryAt;

  /**
   * Creates the object for a node that has just started.
   *
   * @param takeDigest runs on the applier when the node has caught up, and returns whether it has
   *     taken a digest that others can confirm
   */
  public CatchUpRead(NodeContext node, LeaderMonitor leader, Supplier<Boolean> takeDigest) {
    this.node = node;
    this.leader = leader;
    this.takeDigest = takeDigest;
  }

  /** Returns the monitor that knows whether the proof is missing. */
  LeaderMonitor leader() {
    return leader;
  }

  /** Begins a read if one is due. Returns the time of the next call, or Long.MAX_VALUE. */
  public long tick(long now) {
    if (!leader.mayLackEntries() || !leader.isKnown()) {
      return Long.MAX_VALUE;
    }
    // The read of an earlier term may wait for an entry that the present leader does not have.
    boolean isNewTerm = leader.term() != term;
    if (!isNewTerm && open.get() > 0) {
      return Long.MAX_VALUE;
    }
    if (!isNewTerm && now < retryAt) {
      return retryAt;
    }
    term = leader.term();
    retryAt = now + Durations.nanos(node.config().heartbeatInterval());
    CoreStatus status = node.core().status();
    boolean isLeader = status.role() == RaftRole.LEADER;
    if (status.removed() || status.stalledIndex() > 0 || (status.diskFull() && !isLeader)) {
      return Long.MAX_VALUE; // The end of each of these comes with an input.
    }
    // The first entry of a leader follows all committed ones. So the leader needs no round of
    // heartbeats, which could end after the first commands of its callers.
    boolean hasState = !status.configuration().member(status.self()).isWitness();
    begin(
        isLeader && hasState
            ? new ReadConsistency.AtLeast(status.last().index())
            : ReadConsistency.LINEARIZABLE);
    return Long.MAX_VALUE;
  }

  /** Begins a linearizable read, unless one is under way. It also wakes a quiescent group. */
  void request() {
    if (open.get() == 0) {
      begin(ReadConsistency.LINEARIZABLE);
    }
  }

  /** Returns whether the node has caught up and taken its first digest within this time. */
  boolean hasDigestedWithin(long nanos, long now) {
    long since = digestedAt;
    return since != NEVER && now - since < nanos;
  }

  /** Begins a read with a budget of its own, so that the requests of users cannot crowd it out. */
  private void begin(ReadConsistency consistency) {
    long now = node.workers().nanoTime();
    long deadline = now + Durations.nanos(node.config().requestTimeout());
    ByteBudget budget = new ByteBudget(PendingRead.WEIGHT);
    PendingRead<Boolean> read = new PendingRead<>(takeDigest, consistency, budget, now, deadline);
    open.incrementAndGet();
    CompletableFuture<?> _ = read.ofOperator()
        .submitTo(node.loop())
        .whenComplete((hasDigest, failure) -> {
          if (failure == null) {
            onCaughtUp(hasDigest);
          }
          open.decrementAndGet();
          if (failure != null) {
            node.loop().post(new LoopTask.Wake());
          }
        });
  }

  private void onCaughtUp(boolean hasDigest) {
    if (hasDigest && digestedAt == NEVER) {
      digestedAt = node.workers().nanoTime();
    }
    leader.onCaughtUp();
  }
}
