// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.text.SafeLogger;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A watchdog that logs the stack of the state machine's thread while a command, a query or the
 * stage of a future blocks it. The loop of the group takes samples, so an entry costs the applier
 * nothing.
 */
@NullMarked
public final class BlockedThreadLog {
  private static final SafeLogger LOG = SafeLogger.limited(BlockedThreadLog.class);
  private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long BLOCKED_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** A turn of the applier, or one query. Only its identity tells it from the next one. */
  private static final class Work {
    final Thread thread = Thread.currentThread();
  }

  /** The stack of another thread, in the form that loggers print. */
  private static final class BlockedThread extends Exception {
    private static final long serialVersionUID = 1;

    BlockedThread(Thread thread) {
      super(thread.getName());
      setStackTrace(thread.getStackTrace());
    }
  }

  private final String node;
  private final LongSupplier begunIndex;
  private volatile @Nullable Work current;

  // The last sample, and the time for which the samples have been equal. Only the loop uses them.
  private @Nullable Work sampled;
  private long sampledIndex;
  private long sampledAt;
  private long blockedNanos;

  private long quietUntil = Long.MIN_VALUE;

  BlockedThreadLog(String node, LongSupplier begunIndex) {
    this.node = node;
    this.begunIndex = begunIndex;
  }

  /**
   * Watches the calling thread from now on. Each new entry restarts the time, as this call does.
   */
  void watch() {
    current = new Work();
  }

  void unwatch() {
    current = null;
  }

  /** Logs the stack if the thread has not moved on for seconds, at most once a minute. */
  public void sample(long now) {
    Work work = current;
    long index = begunIndex.getAsLong();
    boolean isSame = work != null && work == sampled && index == sampledIndex;
    // A late sample means that the whole process has stood still, which is not this thread's fault.
    blockedNanos = isSame ? blockedNanos + Math.min(now - sampledAt, SAMPLE_NANOS) : 0;
    sampled = work;
    sampledIndex = index;
    sampledAt = now;
    if (work != null && blockedNanos >= BLOCKED_NANOS && now >= quietUntil) {
      quietUntil = now + QUIET_NANOS;
      LOG.warn(
          "{}: the state machine's thread has been blocked for {} s at or after entry {}, and all"
              + " commands and reads wait for it. If this stack shows a stage of a future, use an"
              + " Async method for that stage",
          node,
          TimeUnit.NANOSECONDS.toSeconds(blockedNanos),
          index,
          new BlockedThread(work.thread));
    }
  }

  /** Returns the time of the next sample, or Long.MAX_VALUE if the thread was idle at the last. */
  public long deadline() {
    return sampled == null ? Long.MAX_VALUE : sampledAt + SAMPLE_NANOS;
  }
}
