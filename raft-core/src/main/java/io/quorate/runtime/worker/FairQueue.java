// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The workers that wait for a thread of a pool, in the order of start-time fair queueing.
 *
 * <p>Each turn has a rank, which is the rank of the worker's last turn plus the time of that turn.
 * The lowest rank is next, and equal ranks keep their order. So busy workers get equal times.
 *
 * <p>An idle worker saves up only the time of one turn: its rank is at most that far below the
 * highest one whose turn has begun. This lets it go ahead of all busy workers, even if they have
 * equal ranks because their calls take equal times. A long recent turn halves that credit, so a
 * worker with short calls also goes ahead of hundreds that each have a slow call now and then.
 *
 * <p>Ranks alone do not bound a wait: after one call of 100 ms, a worker would wait until each of a
 * thousand others has used as much. So the turns that overtake the oldest worker in the queue share
 * an allowance, which grows by three times each turn that overtakes nobody. If the allowance does
 * not cover the lowest rank, the oldest worker is next. A worker thus waits at most about four
 * times as long as under a round robin, plus the allowance that was saved. Short turns need almost
 * none of it, so they still go ahead.
 *
 * <p>The places are the nodes of a skew heap and of a list, so the queue works even if the heap is
 * full. Not thread-safe.
 *
 * <p>A round robin was rejected, because a quiet group would wait for one turn of each of a
 * thousand busy ones.
 *
 * <p>Giving every fourth turn to the oldest worker would be simpler, but groups with slow calls
 * would then get nearly all the time.
 *
 * @param <W> type of the workers, which the simulation replaces
 */
public final class FairQueue<W> {
  /** Longest time that a turn is charged, so that one slow call does not bar a worker for long. */
  static final long MAX_CHARGE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final int OVERTAKING_FACTOR = 3;
  private static final long MAX_ALLOWANCE_NANOS = OVERTAKING_FACTOR * MAX_CHARGE_NANOS;

  /** The place of one worker. */
  public static final class Place<W> {
    private final W worker;

    /** The charge for the last turn, which also stands for the unknown time of the next one. */
    private long charge;

    /** The longest charge, of which half is forgotten with each turn. */
    private long recentCharge;

    private long usedNanos;
    private long rank;
    private long arrival;
    private boolean isQueued;
    private long queuedAt;
    private long waitedNanos;
    private @Nullable Place<W> left;
    private @Nullable Place<W> right;
    private @Nullable Place<W> parent;
    private @Nullable Place<W> older;
    private @Nullable Place<W> newer;

    public Place(W worker) {
      this.worker = worker;
    }

    /** Notes the duration of the last turn. The worker calls this while it is not in the queue. */
    public void onTurnEnded(long nanos) {
      usedNanos = nanos;
    }

    private boolean isBefore(Place<W> other) {
      return rank != other.rank ? rank < other.rank : arrival < other.arrival;
    }
  }

  private @Nullable Place<W> first;
  private @Nullable Place<W> oldest;
  private @Nullable Place<W> newest;
  private long arrivals;
  private long allowance = MAX_ALLOWANCE_NANOS;

  // The highest rank whose turn has begun, and the time at which the last turn began.
  private long rank;
  private long movedAt;

  /**
   * Adds a worker that is not in the queue.
   *
   * @param since time from which on the worker has needed a thread
   */
  public void add(Place<W> place, long since) {
    long charge = Math.min(place.usedNanos, MAX_CHARGE_NANOS);
    place.recentCharge = Math.max(charge, place.recentCharge / 2);
    long credit = Workers.TURN_NANOS - Math.min(place.recentCharge, Workers.TURN_NANOS) / 2;
    place.rank = Math.max(rank - credit, place.rank + charge);
    place.charge = charge;
    place.usedNanos = 0;
    place.arrival = arrivals++;
    place.isQueued = true;
    place.queuedAt = since;
    first = below(null, merge(first, place));
    place.older = newest;
    if (newest == null) {
      oldest = place;
    } else {
      newest.newer = place;
    }
    newest = place;
  }

  /** Removes and returns the worker whose turn begins now, or returns null if none waits. */
  public @Nullable W poll(long now) {
    if (first == null || oldest == null) {
      return null;
    }
    Place<W> next = first.charge <= allowance ? first : oldest;
    allowance = next == oldest
        ? Math.min(allowance + OVERTAKING_FACTOR * next.charge, MAX_ALLOWANCE_NANOS)
        : allowance - next.charge;
    if (next == first) {
      rank = Math.max(rank, next.rank);
    } else {
      // The rank of a worker that often gets such turns would otherwise grow without a limit.
      next.rank = Math.min(rank, next.rank);
    }
    removeFromHeap(next);
    removeFromList(next);
    movedAt = now;
    next.waitedNanos = waitedNanos(next);
    next.isQueued = false;
    return next.worker;
  }

  boolean isEmpty() {
    return first == null;
  }

  /** Returns the total time for which a worker has waited, up to the last move of the queue. */
  public long waitedNanos(Place<W> place) {
    return place.waitedNanos + (place.isQueued ? Math.max(0, movedAt - place.queuedAt) : 0);
  }

  private void removeFromHeap(Place<W> place) {
    Place<W> parent = place.parent;
    Place<W> rest = below(parent, merge(place.left, place.right));
    if (parent == null) {
      first = rest;
    } else if (parent.left == place) {
      parent.left = rest;
    } else {
      parent.right = rest;
    }
    place.parent = null;
    place.left = null;
    place.right = null;
  }

  private void removeFromList(Place<W> place) {
    if (place.older == null) {
      oldest = place.newer;
    } else {
      place.older.newer = place.newer;
    }
    if (place.newer == null) {
      newest = place.older;
    } else {
      place.newer.older = place.older;
    }
    place.older = null;
    place.newer = null;
  }

  /** Gives a heap its parent, and returns that heap. */
  private @Nullable Place<W> below(@Nullable Place<W> parent, @Nullable Place<W> heap) {
    if (heap != null) {
      heap.parent = parent;
    }
    return heap;
  }

  /** Merges two heaps along their right paths, and swaps the children of each node on the way. */
  private @Nullable Place<W> merge(@Nullable Place<W> one, @Nullable Place<W> other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    Place<W> root = one.isBefore(other) ? one : other;
    Place<W> parent = root;
    Place<W> rest = root == one ? other : one;
    while (true) {
      Place<W> child = parent.right;
      parent.right = parent.left;
      if (child == null) {
        parent.left = below(parent, rest);
        return root;
      }
      Place<W> smaller = child.isBefore(rest) ? child : rest;
      rest = smaller == child ? rest : child;
      parent.left = below(parent, smaller);
      parent = smaller;
    }
  }
}
