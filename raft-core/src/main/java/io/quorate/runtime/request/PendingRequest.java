// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.NodeStoppedException;
import io.quorate.NotLeaderException;
import io.quorate.RaftException;
import io.quorate.concurrent.RequestFuture;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.worker.WorkerThread;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A user's request. It ends once, with a result or a failure. Later attempts to end it do nothing.
 */
public abstract class PendingRequest<T> implements LoopTask {
  /** Deadline of a request that does not end by time. */
  public static final long NO_DEADLINE = Long.MAX_VALUE / 2;

  private static final SafeLogger LOG = SafeLogger.limited(PendingRequest.class);

  private static final VarHandle ENDED;

  static {
    try {
      ENDED = MethodHandles.lookup().findVarHandle(PendingRequest.class, "ended", boolean.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private final CompletableFuture<T> future = new RequestFuture<>(WorkerThread::isCurrent);

  private volatile boolean ended;

  /** Failure that replaces any outcome, or null. */
  private volatile @Nullable RaftException fate;

  /** Time at which the request was made, on the clock of the workers. */
  public final long madeAt;

  /** Time at which the request must have ended. */
  public final long deadline;

  private boolean expired;
  private boolean isRemote;

  protected PendingRequest(long madeAt, long deadline) {
    this.madeAt = madeAt;
    this.deadline = deadline;
  }

  public final CompletableFuture<T> future() {
    return future;
  }

  /**
   * Notes that only the answer to a remote client hangs on the future. Call it before another
   * thread gets the request.
   */
  public final void markRemote() {
    isRemote = true;
  }

  final boolean isRemote() {
    return isRemote;
  }

  /** Passes this request to the loop of a node, or fails it if the node has been closed. */
  public final CompletableFuture<T> submitTo(Workers.Worker<LoopTask> loop) {
    if (!loop.post(this)) {
      fail(stopped("closed"));
    }
    return future;
  }

  /**
   * Returns whether the request has ended. The future cannot tell that, because its user can
   * complete it too.
   */
  public final boolean isEnded() {
    return ended;
  }

  public final void succeed(T result) {
    end(result, null);
  }

  public void fail(Throwable failure) {
    end(null, failure);
  }

  /**
   * Fails the request, and waits for memory if it must, because nobody would try again.
   *
   * @param failure the failure, or null for that of {@link #timeout}
   */
  final void failSurely(@Nullable Throwable failure) {
    while (!isEnded()) {
      try {
        fail(failure == null ? timeout() : failure);
      } catch (OutOfMemoryError _) {
        RequestFuture.awaitMemory();
      }
    }
  }

  /** Nobody else completes the future of an ended request, so no failure may skip that step. */
  private void end(@Nullable T result, @Nullable Throwable given) {
    RaftException decided = fate;
    Throwable failure = decided == null ? given : decided;
    if (ENDED.compareAndSet(this, false, true)) {
      try {
        release(failure);
      } finally {
        complete(result, failure);
      }
    }
  }

  /**
   * Completes the future, which calls the callbacks of its user. If a callback throws an exception
   * whose message cannot be read, the future throws too and calls no further callback. So this
   * method completes the future again until all callbacks have been called.
   */
  private void complete(@Nullable T result, @Nullable Throwable failure) {
    WorkerThread.countCallbacks(1);
    try {
      while (true) {
        try {
          if (failure == null) {
            future.complete(result);
          } else {
            future.completeExceptionally(Failures.printable(failure));
          }
          return;
        } catch (OutOfMemoryError _) {
          RequestFuture.awaitMemory();
        } catch (Throwable e) {
          Failures.log(LOG, "a callback failed", e);
        }
      }
    } finally {
      WorkerThread.countCallbacks(-1);
    }
  }

  /**
   * Notes that the deadline has passed. Only the loop of the group calls this method and
   * {@link #isOver}.
   */
  final void expire() {
    expired = true;
  }

  /**
   * Decides that the request ends with this failure, whichever thread ends it. The applier may have
   * a result before a blocked {@link CallbackExecutor} has failed the request. Only the loop calls
   * this.
   */
  final void doom(RaftException failure) {
    fate = failure;
    expired = true;
  }

  /**
   * Returns whether it is too late to begin with the request, because its user has been told of a
   * failure or will be.
   */
  public final boolean isOver() {
    return expired || isEnded();
  }

  /** Returns whether the loop has given the request up. Only the loop calls this. */
  public final boolean isExpired() {
    return expired;
  }

  /** Returns the failure for a request whose deadline has passed. */
  protected abstract RaftException timeout();

  /** Returns the failure for a request that is open when the server stops for this reason. */
  public RaftException stopped(String reason) {
    return new NodeStoppedException(reason);
  }

  /** Returns the failure for a request to a server that the cluster has removed. */
  public RaftException removed() {
    return NotLeaderException.ofRemovedServer();
  }

  /** Returns the number of bytes that the request keeps in memory. */
  protected long weight() {
    return 0;
  }

  /**
   * Frees the bytes that the request has reserved. Called once, before the future completes.
   *
   * @param failure failure of the request, or null if it has succeeded
   */
  protected void release(@Nullable Throwable failure) {}

  /** Returns the same text in every run, so that the traces of two runs can be compared. */
  @Override
  public String toString() {
    return getClass().getSimpleName();
  }
}
