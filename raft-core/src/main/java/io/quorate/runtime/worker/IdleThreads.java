// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The sleeping threads of a {@link WorkerPool}. One of them, the <i>timekeeper</i>, sleeps only
 * until the next alarm. The pool's lock guards this object, and no method needs memory.
 */
final class IdleThreads {
  /** A thread and the time until which it sleeps. */
  static final class Sleeper {
    private final Thread thread;
    private volatile long until;
    private volatile boolean isAsleep;
    private boolean isWaking;

    Sleeper(Thread thread) {
      this.thread = thread;
    }

    /** Waits without the lock. Returns false if the time has come before anybody woke it. */
    boolean sleep(LongSupplier clock) {
      while (isAsleep) {
        long now = clock.getAsLong();
        if (now - until >= 0) {
          return false;
        } else if (until == Long.MAX_VALUE) {
          LockSupport.park(this);
        } else {
          LockSupport.parkNanos(this, until - now);
        }
        // An interrupted thread cannot sleep.
        Thread.interrupted();
      }
      return true;
    }
  }

  /** Threads that sleep without a limit of time. The one that has worked last is the first. */
  private final Deque<Sleeper> sleepers;

  private @Nullable Sleeper timekeeper;

  /** Number of threads that were woken, and have not looked at the queue and the alarms yet. */
  private int waking;

  IdleThreads(int maxThreads) {
    // An ArrayDeque loses its content if it cannot grow. This one never has to.
    this.sleepers = new ArrayDeque<>(maxThreads);
  }

  boolean hasTimekeeper() {
    return timekeeper != null;
  }

  /** Adds a thread that will sleep, until the next alarm if it becomes the timekeeper. */
  void add(Sleeper self, long nextAlarm) {
    self.isAsleep = true;
    if (timekeeper == null) {
      timekeeper = self;
      self.until = nextAlarm;
    } else {
      sleepers.addFirst(self);
      self.until = Long.MAX_VALUE;
    }
  }

  /** Forgets a thread in any state, so that nobody relies on it. */
  void remove(Sleeper self) {
    sleepers.remove(self);
    wake(self);
    onWoken(self);
  }

  /** Wakes the timekeeper if it would sleep beyond a new alarm. */
  void onAlarmSet(long time) {
    if (timekeeper != null && time < timekeeper.until) {
      wake(timekeeper);
    }
  }

  /** Sees to it that a thread is waking. Returns false if all threads are busy. */
  boolean ensureWaking() {
    return waking > 0 || wakeOne();
  }

  /** Wakes one sleeping thread. Returns false if there is none. */
  boolean wakeOne() {
    Sleeper next = sleepers.isEmpty() ? timekeeper : sleepers.removeFirst();
    if (next != null) {
      wake(next);
    }
    return next != null;
  }

  void wake(Sleeper sleeper) {
    if (sleeper == timekeeper) {
      timekeeper = null;
    }
    if (!sleeper.isWaking) {
      sleeper.isWaking = true;
      waking++;
    }
    sleeper.isAsleep = false;
    if (sleeper.thread != Thread.currentThread()) {
      LockSupport.unpark(sleeper.thread);
    }
  }

  /** Notes that a thread looks at the queue and the alarms now. */
  void onWoken(Sleeper self) {
    if (self.isWaking) {
      self.isWaking = false;
      waking--;
    }
  }
}
