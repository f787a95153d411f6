// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.text.FailureReason;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A limit for the bytes of a group's waiting requests or messages. The bytes may also count against
 * a budget of the whole server. Safe for use by several threads.
 */
public final class ByteBudget {
  /**
   * Added to {@link #taken} when the group leaves the shared budget. So each change learns in one
   * step whether it still counts there.
   */
  private static final long LEFT = 1L << 62;

  /** Weight up to which a request is small. */
  private static final long SMALL_BYTES = 1024;

  /** A request is large if fewer than so many of its size make up all that wait. */
  private static final int FEW = 16;

  private final AtomicLong taken = new AtomicLong();
  private final long max;
  private final @Nullable SharedBudget shared;

  public ByteBudget(long max) {
    this(max, null);
  }

  /** Creates a budget that is part of a shared one until {@link #leave}, unless that is null. */
  ByteBudget(long max, @Nullable SharedBudget shared) {
    this.max = max;
    this.shared = shared;
    if (shared != null) {
      shared.addGroup();
    }
  }

  /**
   * Reserves this number of bytes. Returns false if that would exceed a limit. The first
   * reservation may exceed the limit of the group, so that a single large item can pass.
   */
  public boolean take(long bytes) {
    long state = taken.getAndAdd(bytes);
    long before = bytesIn(state);
    boolean fitsServer = shared == null || hasLeft(state) || shared.add(bytes, before);
    if (!fitsServer || (before > 0 && before + bytes > max)) {
      giveBack(bytes);
      return false;
    }
    return true;
  }

  public void giveBack(long bytes) {
    long state = taken.getAndAdd(-bytes);
    if (shared != null && !hasLeft(state)) {
      shared.subtract(bytes);
    }
  }

  long taken() {
    return bytesIn(taken.get());
  }

  /** Returns whether all groups together would hold more than half of their budget. */
  public boolean isScarce(long bytes) {
    return shared != null && shared.isScarce(bytes);
  }

  /** Returns the failure for a request of this size that {@link #take} has just refused. */
  public OverloadedException refusal(long bytes) {
    long waiting = taken();
    OverloadedException refusal = shared != null && waiting + bytes <= max && shared.isScarce(bytes)
        ? shared.refusal(bytes)
        : new OverloadedException(waiting, max);
    if (bytes > Math.max(SMALL_BYTES, waiting / FEW) && take(SMALL_BYTES)) {
      giveBack(SMALL_BYTES);
      return RaftException.withReason(FailureReason.NO_ROOM_FOR_SIZE, refusal);
    }
    return refusal;
  }

  /**
   * Frees all bytes in the shared budget, because the group has ended. Its queues are dropped, and
   * would never give their bytes back.
   */
  void leave() {
    long state = taken.getAndUpdate(present -> hasLeft(present) ? present : present + LEFT);
    if (shared != null && !hasLeft(state)) {
      shared.removeGroup(state);
    }
  }

  private static boolean hasLeft(long state) {
    return state > LEFT / 2;
  }

  private static long bytesIn(long state) {
    return hasLeft(state) ? state - LEFT : state;
  }
}
