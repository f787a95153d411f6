// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The times at which workers want to be called. A worker has at most one alarm, which ends with the
 * worker, so a distant deadline keeps nothing in memory. Only {@link #set} needs memory. Not
 * thread-safe.
 */
final class WorkerAlarms {
  /** The alarm of one worker. */
  static final class Alarm {
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final long number = NUMBERS.incrementAndGet();
    private final QueuedWorker<?> worker;

    /** Time of the alarm, or Long.MAX_VALUE if it is not set. */
    private long time = Long.MAX_VALUE;

    private boolean hasEnded;

    Alarm(QueuedWorker<?> worker) {
      this.worker = worker;
    }

    /** Returns whether the worker still runs, and has no alarm up to this time. */
    boolean accepts(long newTime) {
      return !hasEnded && newTime < time;
    }
  }

  private final NavigableSet<Alarm> alarms =
      new TreeSet<>(Comparator.<Alarm>comparingLong(alarm -> alarm.time)
          .thenComparingLong(alarm -> alarm.number));

  /** Sets an alarm, or moves it. If memory is exhausted, the call can be repeated. */
  void set(Alarm alarm, long time) {
    alarms.remove(alarm);
    alarm.time = time;
    alarms.add(alarm);
  }

  /** Removes the alarm of a worker that has ended. It accepts no time any more. */
  void removeForEver(Alarm alarm) {
    alarms.remove(alarm);
    alarm.hasEnded = true;
  }

  boolean isEmpty() {
    return alarms.isEmpty();
  }

  /** Returns the time of the earliest alarm, which must exist. */
  long firstTime() {
    return alarms.first().time;
  }

  /** Removes the earliest alarm, which must exist, and returns its worker. */
  QueuedWorker<?> removeFirst() {
    Alarm first = alarms.first();
    alarms.remove(first);
    first.time = Long.MAX_VALUE;
    return first.worker;
  }
}
