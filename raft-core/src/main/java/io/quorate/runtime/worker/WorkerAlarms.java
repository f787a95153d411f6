// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The times at which workers want to be called. A worker has at most one alarm, which ends with the
 * worker, so a distant deadline keeps nothing in memory. Only {@link #set} needs memory. Not
 * thread-safe.
 *
 * <p>A busy group moves its alarm with nearly every batch. So the alarms form a binary heap in
 * which each knows its place, which the queues of the JDK would have to search.
 */
final class WorkerAlarms {
  /** The alarm of one worker. */
  static final class Alarm {
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final long number = NUMBERS.incrementAndGet();
    private final QueuedWorker<?> worker;

    /** Time of the alarm, or Long.MAX_VALUE if it is not set. */
    private long time = Long.MAX_VALUE;

    /** Index in the heap, or -1. */
    private int place = -1;

    private boolean hasEnded;

    Alarm(QueuedWorker<?> worker) {
      this.worker = worker;
    }

    /** Returns whether the worker still runs, and has no alarm up to this time. */
    boolean accepts(long newTime) {
      return !hasEnded && newTime < time;
    }

    private boolean isBefore(Alarm other) {
      return time < other.time || (time == other.time && number < other.number);
    }
  }

  private final List<Alarm> heap = new ArrayList<>();

  /** Sets an alarm, or moves it. If memory is exhausted, the call can be repeated. */
  void set(Alarm alarm, long time) {
    if (alarm.place < 0) {
      heap.add(alarm);
      alarm.place = heap.size() - 1;
    }
    alarm.time = time;
    settle(alarm, alarm.place);
  }

  /** Removes the alarm of a worker that has ended. It accepts no time any more. */
  void removeForEver(Alarm alarm) {
    if (alarm.place >= 0) {
      remove(alarm);
    }
    alarm.hasEnded = true;
  }

  boolean isEmpty() {
    return heap.isEmpty();
  }

  /** Returns the time of the earliest alarm, which must exist. */
  long firstTime() {
    return heap.get(0).time;
  }

  /** Removes the earliest alarm, which must exist, and returns its worker. */
  QueuedWorker<?> removeFirst() {
    Alarm first = heap.get(0);
    remove(first);
    return first.worker;
  }

  private void remove(Alarm alarm) {
    Alarm last = heap.removeLast();
    if (alarm.place < heap.size()) {
      settle(last, alarm.place);
    }
    alarm.place = -1;
    alarm.time = Long.MAX_VALUE;
  }

  /** Moves a free place up or down until the alarm fits into it. */
  private void settle(Alarm alarm, int from) {
    int free = from;
    while (free > 0 && alarm.isBefore(heap.get((free - 1) / 2))) {
      put(heap.get((free - 1) / 2), free);
      free = (free - 1) / 2;
    }
    for (int child = 2 * free + 1; child < heap.size(); child = 2 * free + 1) {
      if (child + 1 < heap.size() && heap.get(child + 1).isBefore(heap.get(child))) {
        child++;
      }
      if (alarm.isBefore(heap.get(child))) {
        break;
      }
      put(heap.get(child), free);
      free = child;
    }
    put(alarm, free);
  }

  private void put(Alarm alarm, int place) {
    heap.set(place, alarm);
    alarm.place = place;
  }
}
