// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import io.quorate.OutcomeUnknownException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commands of one thread. The totals wait until all have ended. */
final class Outcomes {
  private record Ended(long millis, @Nullable Throwable failure) {}

  private final List<CompletableFuture<Ended>> all = new ArrayList<>();

  /** Sends commands at a steady pace, whether or not earlier ones have ended. */
  Outcomes send(int count, int perSecond, Supplier<CompletableFuture<?>> propose) {
    long start = System.nanoTime();
    for (int i = 0; i < count; i++) {
      LocalServers.pauseUntil(start + TimeUnit.SECONDS.toNanos(i) / perSecond);
      long sentAt = System.nanoTime();
      all.add(propose
          .get()
          .handle((result, failure) ->
              new Ended(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sentAt), failure)));
    }
    return this;
  }

  /** Returns the number of successes so far, without waiting. */
  long succeededSoFar() {
    return all.stream()
        .filter(one -> one.isDone() && one.join().failure == null)
        .count();
  }

  long failed() {
    return ended().filter(one -> one.failure != null).count();
  }

  long unknown() {
    return ended().filter(one -> one.failure instanceof OutcomeUnknownException).count();
  }

  long longestMillis() {
    return ended().mapToLong(Ended::millis).max().orElseThrow();
  }

  String describe() {
    return failed() + " of " + all.size() + " failed, and the slowest took " + longestMillis()
        + " ms"
        + ended()
            .filter(one -> one.failure != null)
            .findFirst()
            .map(one -> " (" + one.failure + ")")
            .orElse("");
  }

  private Stream<Ended> ended() {
    return all.stream().map(CompletableFuture::join);
  }
}
