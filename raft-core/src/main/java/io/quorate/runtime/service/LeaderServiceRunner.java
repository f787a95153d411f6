// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.service;

import io.quorate.LeaderService;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Starts and closes one service, on a thread of its own. One thread at a time does this, and it
 * closes the service of one term before it starts that of the next. So two of them never overlap.
 *
 * <p>A start that fails is repeated after a pause, as long as the term lasts.
 */
public final class LeaderServiceRunner implements LeaderService.Registration {
  private static final SafeLogger LOG = SafeLogger.queued(LeaderServiceRunner.class);

  private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Longest pause before a failed start is tried again. */
  private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Starts the service of a user in a term that this server leads. */
  @FunctionalInterface
  public interface Start {
    @Nullable
    AutoCloseable in(long term) throws Exception;
  }

  private final Start start;
  private final Workers workers;
  private final CallbackExecutor callbacks;
  private final Runnable onFailed;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  // Guarded by this.
  /** Term in which the service must run, or 0 if it must not. */
  private long wanted;

  /** Term for which the service was started last, or 0 if it was closed since. */
  private long present;

  /** A thread changes the service from one term to another. */
  private boolean isChanging;

  private boolean closed;

  /** Reason why the last start in the wanted term has failed, or null. */
  private @Nullable String whyFailing;

  /** Pause before the last repetition in the wanted term, or 0. */
  private long pause;

  /** Time of the next repetition, or Long.MAX_VALUE. */
  private long retryAt = Long.MAX_VALUE;

  /** The running service, if there is one. Only the thread that changes it uses this field. */
  private @Nullable AutoCloseable service;

  /**
   * Creates a runner whose service does not run.
   *
   * @param onFailed runs after a failed start, so that {@link #retryIfDue} will be called
   */
  LeaderServiceRunner(Start start, Workers workers, CallbackExecutor callbacks, Runnable onFailed) {
    this.onFailed = onFailed;
    this.start = start;
    this.workers = workers;
    this.callbacks = callbacks;
  }

  /** Lets the service run in this term only. With 0, closes it. Never waits for users' code. */
  void runIn(long term) {
    synchronized (this) {
      wanted = closed ? 0 : term;
      whyFailing = null;
      pause = 0;
      retryAt = Long.MAX_VALUE;
    }
    beginChange();
  }

  /**
   * Repeats a failed start after its pause. Returns the time of the next call, or Long.MAX_VALUE.
   */
  long retryIfDue(long now) {
    synchronized (this) {
      if (now < retryAt) {
        return retryAt;
      }
      retryAt = Long.MAX_VALUE;
      present = 0;
    }
    beginChange();
    return Long.MAX_VALUE;
  }

  /** Returns why the service does not run although it must, or null. */
  synchronized @Nullable String whyFailing() {
    return whyFailing;
  }

  private void beginChange() {
    synchronized (this) {
      if (isChanging || isSettled()) {
        return;
      }
      isChanging = true;
    }
    try {
      workers.runAside(this::change);
    } catch (Throwable e) {
      Failures.log(LOG, "no thread for a leader service, so the thread of the listeners helps", e);
      callbacks.run(this::change);
    }
  }

  private void change() {
    for (long term = next(); term >= 0; term = next()) {
      try {
        closeService();
        if (term > 0) {
          startService(term);
        }
      } catch (OutOfMemoryError _) {
        // A failure of the service could not be logged. No other thread would change the service.
      }
    }
  }

  /** Returns the term to which the service must change, or -1 if it need not change any more. */
  private synchronized long next() {
    if (isSettled()) {
      isChanging = false;
      return -1;
    }
    present = wanted;
    return present;
  }

  /** Returns whether the service need not change. Nothing changes any more after the end. */
  private boolean isSettled() {
    if (wanted == present && closed) {
      ended.complete(null);
    }
    return wanted == present;
  }

  private void startService(long term) {
    try {
      service = start.in(term);
      onStarted();
    } catch (Throwable e) {
      boolean isFirst = planRetry(term);
      onFailed.run();
      noteReason(term, Failures.describe(e));
      if (isFirst) {
        Failures.log(
            LOG, "a leader service did not start in term " + term + ", and is tried again", e);
      }
    }
  }

  private synchronized void onStarted() {
    whyFailing = null;
  }

  /**
   * Plans the next start, unless the term has ended. Needs no memory, whose lack may be the cause.
   * Returns false if the service has failed before in this term.
   */
  private synchronized boolean planRetry(long term) {
    if (term != wanted) {
      return true;
    }
    boolean isFirst = pause == 0;
    pause = isFirst ? FIRST_PAUSE_NANOS : Math.min(2 * pause, MAX_PAUSE_NANOS);
    retryAt = workers.nanoTime() + pause;
    return isFirst;
  }

  private synchronized void noteReason(long term, String reason) {
    if (term == wanted) {
      whyFailing = reason;
    }
  }

  private void closeService() {
    AutoCloseable old = service;
    service = null;
    if (old != null) {
      try {
        old.close();
      } catch (Throwable e) {
        Failures.log(LOG, "a leader service failed to close", e);
      }
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      wanted = 0;
    }
    runIn(0);
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /** Returns a future that completes when the service is closed and never starts again. */
  CompletableFuture<Void> ended() {
    return ended;
  }
}
