// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.runtime.worker.WorkerThread;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The open read transactions, and the pause in which new reads wait, so that the
 * {@link WriteAheadLog} finds a moment without any.
 */
final class ReadGate {
  /** Longest time for which a read waits while the reads are paused. */
  static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The number of reads within which a thread is, in any database. */
  private static final ThreadLocal<Integer> DEPTH = ThreadLocal.withInitial(() -> 0);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition drained = lock.newCondition();
  private final Condition resumed = lock.newCondition();

  /** The reads, with the oldest first. */
  private final Set<RunningRead> reads = new LinkedHashSet<>();

  /** The snapshots, and the reads that have outlasted a pause. Nobody waits for them. */
  private final Set<Object> lasting = new HashSet<>();

  /** The thread of the state machine during a pause, or else null. */
  private @Nullable Thread pausedBy;

  /** Lets a read begin, at the latest after {@link #MAX_WAIT_NANOS}. */
  void enter(RunningRead read) {
    int depth = DEPTH.get();
    boolean mayWait = depth == 0 && !WorkerThread.isCurrent();
    lock.lock();
    try {
      for (long left = MAX_WAIT_NANOS;
          mayWait && left > 0 && pausedBy != null && !pausedBy.equals(Thread.currentThread()); ) {
        left = await(resumed, left);
      }
      reads.add(read);
      DEPTH.set(depth + 1);
    } finally {
      lock.unlock();
    }
  }

  void leave(RunningRead read) {
    DEPTH.set(DEPTH.get() - 1);
    change(() -> {
      reads.remove(read);
      lasting.remove(read);
    });
  }

  void pin(PinnedCapture capture) {
    change(() -> lasting.add(capture));
  }

  void unpin(PinnedCapture capture) {
    change(() -> lasting.remove(capture));
  }

  /** Holds new reads back until {@link #resume}. Returns false if a pause would be in vain. */
  boolean pause() {
    lock.lock();
    try {
      pausedBy = lasting.isEmpty() ? Thread.currentThread() : null;
      return pausedBy != null;
    } finally {
      lock.unlock();
    }
  }

  /** Waits until the last read has ended, a snapshot has begun or the time is over. */
  boolean awaitIdle(long nanos) {
    lock.lock();
    try {
      for (long left = nanos;
          left > 0 && pausedBy != null && !reads.isEmpty() && lasting.isEmpty(); ) {
        left = await(drained, left);
      }
      return reads.isEmpty() && lasting.isEmpty();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the oldest of the reads that have outlasted the pause, unless it was cut short. */
  @Nullable
  RunningRead giveUp() {
    lock.lock();
    try {
      if (pausedBy == null || !lasting.isEmpty() || reads.isEmpty()) {
        return null;
      }
      lasting.addAll(reads);
      return reads.iterator().next();
    } finally {
      lock.unlock();
    }
  }

  void resume() {
    change(() -> {
      pausedBy = null;
      resumed.signalAll();
    });
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      drained.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the time that is left. An interrupt ends the wait, and stays set. */
  @SuppressWarnings("WaitNotInLoop") // The callers loop.
  private static long await(Condition condition, long nanos) {
    try {
      return condition.awaitNanos(nanos);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return 0;
    }
  }
}
