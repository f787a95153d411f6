// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.OverloadedException;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.request.CleanupSchedule;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The waiting watches of one node. After the state has changed, the applier runs their conditions
 * in turn. Conditions that do not hold get only a share of its time, so many watches delay each
 * other, and hardly the commands.
 *
 * <p>Only the applier uses an object. Design: {@code docs/design/commands.md}.
 */
public final class Watches {
  /** Longest time for which conditions run before the next batch of commands. */
  private static final long TURN_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /** Length of the pause after a turn, as a multiple of the time that was spent in vain. */
  private static final int PAUSE_FACTOR = 15;

  /** A turn may only seem long, for example because of the garbage collector. */
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Workers workers;
  private final BooleanSupplier isClosed;

  /** The watch that has not looked for the longest time is the first. */
  private final ArrayDeque<PendingWatch<?>> waiting = new ArrayDeque<>();

  private final CleanupSchedule purge = new CleanupSchedule();

  /** Number of the present state. */
  private long state;

  private long pausedUntil;

  /**
   * Creates an object without watches.
   *
   * @param isClosed tells whether no further code of the application may begin
   */
  public Watches(Workers workers, BooleanSupplier isClosed) {
    this.workers = workers;
    this.isClosed = isClosed;
  }

  /**
   * Creates a watch with its memory. Safe for use by any thread.
   *
   * @param own budget of the watches alone, so that they leave room for other requests
   * @throws OverloadedException if there is no room
   */
  public static <T> PendingWatch<T> create(
      Supplier<Optional<T>> condition, ByteBudget own, ByteBudget all, long now, long deadline) {
    if (all.isScarce(PendingRead.WEIGHT)) {
      throw new OverloadedException("the requests and watches of all groups use half of their part"
          + " of RaftServer.Builder.memoryBytes");
    }
    if (!own.take(PendingRead.WEIGHT)) {
      throw new OverloadedException("the waiting watches use half of RaftConfig.maxPendingBytes");
    }
    if (!all.take(PendingRead.WEIGHT)) {
      own.giveBack(PendingRead.WEIGHT);
      throw all.refusal(PendingRead.WEIGHT);
    }
    Runnable onEnd = () -> {
      own.giveBack(PendingRead.WEIGHT);
      all.giveBack(PendingRead.WEIGHT);
    };
    return new PendingWatch<>(condition, onEnd, now, deadline);
  }

  /** Runs the condition of a new watch, and keeps the watch if it does not hold. */
  public void begin(PendingWatch<?> watch) {
    if (purge.isDue(waiting.size(), watch)) {
      waiting.removeIf(PendingRequest::isEnded);
      purge.done(waiting.size());
    }
    look(watch);
  }

  /** Notes that entries or a snapshot have changed the state. */
  public void onChange() {
    state++;
  }

  /** Runs conditions, if it is their turn. Returns the time of the next call, or Long.MAX_VALUE. */
  public long onTime(long now) {
    if (isAnyBehind() && now - pausedUntil >= 0) {
      takeTurn(workers.nanoTime());
    }
    return isAnyBehind() ? pausedUntil : Long.MAX_VALUE;
  }

  private boolean isAnyBehind() {
    return !waiting.isEmpty() && waiting.getFirst().seen != state;
  }

  private void takeTurn(long begin) {
    long now = begin;
    long inVain = 0;
    while (isAnyBehind() && now - begin < TURN_NANOS && !isClosed.getAsBoolean()) {
      long before = now;
      boolean waits = look(waiting.removeFirst());
      now = workers.nanoTime();
      inVain += waits ? now - before : 0;
    }
    pausedUntil = now + Math.min(PAUSE_FACTOR * inVain, MAX_PAUSE_NANOS);
  }

  private boolean look(PendingWatch<?> watch) {
    watch.seen = state;
    return watch.look() && waiting.add(watch);
  }
}
