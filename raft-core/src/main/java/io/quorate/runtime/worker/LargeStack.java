// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import io.quorate.concurrent.Waits;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A further attempt at work that has overflowed the stack. A server must be able to read whatever
 * snapshot it could write, and to apply whatever command the cluster has acknowledged.
 */
public final class LargeStack {
  private static final SafeLogger LOG = SafeLogger.limited(LargeStack.class);

  /**
   * Compiled code has written the snapshot. A new JVM interprets the code that reads it, which
   * takes several times the stack. The limit ends an endless recursion before it fills the memory.
   */
  private static final long BYTES = Math.min(32 * StackSize.OF_STATE_MACHINES, 4L << 30);

  /** Code that reads a snapshot from its beginning. */
  public interface Read<T extends @Nullable Object> {
    T run() throws IOException;
  }

  private LargeStack() {}

  /**
   * Reads on the caller's thread, whose locks and thread-local values the application may need.
   * Only after an overflow does it read again on another thread, while the caller waits. A failure
   * of that attempt is the cause of a {@code CompletionException}.
   */
  public static <T extends @Nullable Object> T repeatOnOverflow(Read<T> read) throws IOException {
    try {
      return read.run();
    } catch (Throwable e) {
      if (!isOverflow(e)) {
        throw e;
      }
    }
    LOG.warn("reading a deep snapshot again on a stack of {} MiB. Raise -Xss", BYTES >> 20);
    return Waits.join(start(BYTES, read));
  }

  /** Returns whether an overflow is this failure or has caused it. */
  public static boolean isOverflow(Throwable failure) {
    // A serializer may wrap the error at each level, and causes can form a cycle.
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
        .limit(1_000_000)
        .anyMatch(StackOverflowError.class::isInstance);
  }

  /**
   * Makes a call on a multiple of a state machine's stack, while the caller waits. Throws what the
   * call throws.
   */
  public static <T extends @Nullable Object> T call(int factor, Supplier<T> call) {
    CompletableFuture<T> result = start(factor * StackSize.OF_STATE_MACHINES, call::get);
    Throwable failure =
        Waits.join(result.handle((_, thrown) -> Optional.ofNullable(thrown))).orElse(null);
    return failure == null ? result.resultNow() : LargeStack.<T, RuntimeException>rethrow(failure);
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"
  }) // Kotlin has no checked exceptions.
  private static <T extends @Nullable Object, E extends Throwable> T rethrow(Throwable failure)
      throws E {
    throw (E) failure;
  }

  private static <T extends @Nullable Object> CompletableFuture<T> start(long bytes, Read<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable again = () -> {
      try {
        result.complete(work.run());
      } catch (Throwable e) {
        result.completeExceptionally(e);
      }
    };
    new Thread(null, again, "quorate-large-stack", bytes).start();
    return result;
  }
}
