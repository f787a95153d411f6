// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The futures that an application holds. */
final class Requests {
  private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final Map<String, CompletableFuture<?>> futures = new LinkedHashMap<>();

  /** Makes a request. The name of a proposal is its command. */
  void add(String name, Supplier<CompletableFuture<?>> request) {
    try {
      futures.put(name, request.get());
    } catch (OutOfMemoryError _) {
      // The caller knows of the failure, and has no future.
    }
  }

  /** Fails unless all futures complete. */
  void awaitAll() {
    futures.forEach((name, future) -> await(future::isDone, "'" + name + "' has not completed"));
  }

  /** Fails if the future of an applied command has a failure that is not allowed. */
  void requireFailuresOf(Set<String> applied, Predicate<Throwable> isAllowed) {
    futures.forEach((name, future) -> {
      Throwable failure = future.handle((result, thrown) -> thrown).join();
      if (applied.contains(name) && failure != null && !isAllowed.test(failure)) {
        throw new AssertionError("'" + name + "' was applied, but has failed with " + failure);
      }
    });
  }

  /** Polls, because a waiting thread would add a callback to a future. */
  private static void await(BooleanSupplier condition, String otherwise) {
    long end = System.nanoTime() + LIMIT_NANOS;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end >= 0) {
        throw new AssertionError(otherwise);
      }
      LockSupport.parkNanos(200_000);
    }
  }
}
