// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.RaftException;
import io.quorate.ReadConsistency;
import io.quorate.ReadTimeoutException;
import io.quorate.core.api.ReadRequest;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.StateRefCount;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.worker.RunningQuery;
import io.quorate.runtime.worker.Workers;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A read whose caller waits for the answer. */
public final class PendingRead<T> extends PendingRequest<T> implements ReadRequest, ApplierTask {
  /** Number of bytes that a read reserves. */
  public static final long WEIGHT = 256;

  /** Function of the user, or null after the end, because it may keep much in memory. */
  private @Nullable Supplier<T> query;

  private final @Nullable Executor executor;
  private final ReadConsistency consistency;
  private final ByteBudget budget;

  /** The read checks this server or begins its backup, so no refusal of callers applies. */
  private boolean isOfOperator;

  /** End of the lease that the answer relies on, or Long.MAX_VALUE if it relies on none. */
  private volatile long validUntil = Long.MAX_VALUE;

  /** A lease expired before the answer was ready, so the read relies on no lease any more. */
  private volatile boolean leaseExpired;

  /** The executor has got the query, and has not given it back. */
  private volatile boolean isAtExecutor;

  /**
   * Number of places that keep the read in memory: its caller, and the queue of the applier. If the
   * state machine hangs, a read can end long before it leaves that queue.
   */
  private final AtomicInteger holders = new AtomicInteger(1);

  /** Creates a read whose query runs on the thread of the applier. */
  public PendingRead(
      Supplier<T> query,
      ReadConsistency consistency,
      ByteBudget budget,
      long madeAt,
      long deadline) {
    this(query, null, consistency, budget, madeAt, deadline);
  }

  public PendingRead(
      Supplier<T> query,
      @Nullable Executor executor,
      ReadConsistency consistency,
      ByteBudget budget,
      long madeAt,
      long deadline) {
    super(madeAt, deadline);
    this.query = query;
    this.executor = executor;
    this.consistency = consistency;
    this.budget = budget;
  }

  /** Returns the executor of the query, or null if the applier runs it. */
  @Nullable
  Executor executor() {
    return executor;
  }

  void setAtExecutor(boolean value) {
    isAtExecutor = value;
  }

  /** Marks this read, which has not begun, as one that an operator needs. Returns it. */
  public PendingRead<T> ofOperator() {
    isOfOperator = true;
    return this;
  }

  public boolean isOfOperator() {
    return isOfOperator;
  }

  /** Returns whether this is a caller's read that must see every acknowledged command. */
  public boolean promisesNewest() {
    return !isOfOperator
        && (consistency instanceof ReadConsistency.Linearizable
            || consistency instanceof ReadConsistency.Lease);
  }

  /** Returns whether this is a caller's read that may need entries after this index. */
  public boolean needsMoreThan(long applied) {
    return promisesNewest()
        || (!isOfOperator
            && consistency instanceof ReadConsistency.AtLeast atLeast
            && atLeast.index() > applied);
  }

  public ReadConsistency consistency() {
    return consistency;
  }

  @Override
  public boolean lease() {
    return consistency instanceof ReadConsistency.Lease && !leaseExpired;
  }

  void validUntil(long time) {
    validUntil = time;
  }

  /**
   * Runs the query.
   *
   * @param afterQuery runs once, before the callbacks of the future, which may close the node
   * @return whether the read has ended. If not, the lease expired before the answer was ready, and
   *     a quorum must confirm the read
   */
  public boolean run(Workers workers, StateRefCount refCount, Runnable afterQuery) {
    Supplier<T> open = query;
    if (open == null || isEnded()) {
      afterQuery.run();
      return true;
    }
    try {
      T answer;
      try {
        answer = RunningQuery.run(open, () -> isInTheWay(refCount));
      } finally {
        afterQuery.run();
      }
      // Check this after the query. During a pause before this line, the lease could expire, and
      // another leader could write (Q13).
      if (validUntil != Long.MAX_VALUE && workers.nanoTime() - validUntil >= 0) {
        leaseExpired = true;
        isAtExecutor = false;
        validUntil = Long.MAX_VALUE;
        return false;
      }
      succeed(answer);
    } catch (Throwable e) {
      fail(e);
    }
    return true;
  }

  /** Returns whether nobody needs the answer, while the end, a restore or commands wait for it. */
  private boolean isInTheWay(StateRefCount refCount) {
    return refCount.isClosed() || (isEnded() && (executor == null || refCount.isExcluded()));
  }

  @Override
  protected RaftException timeout() {
    long millis = (deadline - madeAt) / 1_000_000;
    return isAtExecutor
        ? new ReadTimeoutException(
            "within " + millis + " ms, the read was confirmed, but its executor did not finish it")
        : new ReadTimeoutException(millis);
  }

  /** Notes that the read enters the queue of the applier. Returns false if the read has ended. */
  boolean enterQueue() {
    return holders.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
  }

  /** Returns whether the read waits only for the applier or for its executor. */
  public boolean isAtQuery() {
    return isInQueue() || isAtExecutor;
  }

  /** Returns whether the read waits in the queue of the applier. */
  boolean isInQueue() {
    return holders.get() > 1;
  }

  @Override
  protected void release(@Nullable Throwable failure) {
    query = null;
    leavePlace();
  }

  /** Notes that the queue of the applier, or the caller, does not keep the read any more. */
  void leavePlace() {
    if (holders.decrementAndGet() == 0) {
      budget.giveBack(WEIGHT);
    }
  }
}
