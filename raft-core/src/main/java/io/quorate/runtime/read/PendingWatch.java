// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftException;
import io.quorate.ReadTimeoutException;
import io.quorate.runtime.request.PendingRequest;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A read whose caller waits until a condition on the state holds. */
public final class PendingWatch<T> extends PendingRequest<Optional<T>> {
  /**
   * Number of bytes that a watch counts in the budgets. It takes about 576 with its key, a small
   * condition and the stages of its caller. But applications have sized their budgets by this
   * number, so a higher one would refuse their watches.
   */
  public static final long WEIGHT = 256;

  /** Function of the user, or null after the end, because it may keep much in memory. */
  private volatile @Nullable Supplier<Optional<T>> condition;

  private final Runnable onEnd;

  /** The failure for the deadline, if that has come after the first look; or null. */
  private volatile @Nullable RaftException timeUp;

  private volatile boolean hasLooked;

  PendingWatch(Supplier<Optional<T>> condition, Runnable onEnd, long madeAt, long deadline) {
    super(madeAt, deadline);
    this.condition = condition;
    this.onEnd = onEnd;
  }

  /** Runs the condition, and returns whether the watch goes on waiting. */
  boolean look() {
    Supplier<Optional<T>> open = condition;
    if (open == null) {
      return false;
    }
    try {
      Optional<T> answer = requireNonNull(open.get(), "the condition has returned null");
      if (answer.isEmpty()) {
        if (!hasLooked) {
          hasLooked = true;
        }
        return true;
      }
      succeed(answer);
    } catch (Throwable e) {
      fail(e);
    }
    return false;
  }

  /**
   * Returns the failure for the deadline. After the first look it also remembers that object, which
   * {@link #fail} turns into an empty result.
   */
  @Override
  protected RaftException timeout() {
    RaftException failure = timeUp;
    if (failure == null) {
      failure = new ReadTimeoutException((deadline - madeAt) / 1_000_000);
      timeUp = hasLooked ? failure : null;
    }
    return failure;
  }

  @Override
  public void fail(Throwable failure) {
    if (failure.equals(timeUp)) {
      succeed(Optional.empty());
    } else {
      super.fail(failure);
    }
  }

  @Override
  protected void release(@Nullable Throwable failure) {
    condition = null;
    onEnd.run();
  }
}
