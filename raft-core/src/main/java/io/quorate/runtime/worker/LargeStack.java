// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import io.quorate.concurrent.Waits;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The second attempt to read a snapshot that has overflowed the stack. A server has deleted the log
 * behind a snapshot, so it must be able to read whatever it could write.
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
      // A serializer may wrap the error at each level, and causes can form a cycle.
      var causes =
          Stream.iterate(e, cause -> cause != null, Throwable::getCause).limit(1_000_000);
      if (causes.noneMatch(StackOverflowError.class::isInstance)) {
        throw e;
      }
    }
    LOG.warn("reading a deep snapshot again on a stack of {} MiB. Raise -Xss", BYTES >> 20);
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable again = () -> {
      try {
        result.complete(read.run());
      } catch (Throwable e) {
        result.completeExceptionally(e);
      }
    };
    new Thread(null, again, "quorate-large-stack", BYTES).start();
    return Waits.join(result);
  }
}
