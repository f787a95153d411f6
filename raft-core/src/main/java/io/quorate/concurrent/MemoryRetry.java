// SPDX-License-Identifier: Apache-2.0
package io.quorate.concurrent;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Wrappers that repeat a step until the heap has room for it. They are for the few steps that
 * nobody else would repeat: telling a holder of its loss, planning the next turn of a timer, and
 * handing over a callback. Other code lets the error pass, and relies on a timeout or on the next
 * turn.
 *
 * <p>Creating a wrapper loads this class and links the lambdas, so calling it needs no memory.
 * Create it before the change of state that makes the step necessary, usually in a field. The step
 * must be safe to repeat after each of its allocations. Avoid calling it inside a monitor, which a
 * thread that could free memory may need.
 *
 * <p>A static field is no place for a wrapper, because a class whose initialization lacks memory
 * stays unusable. So {@code RequestFuture} and {@code PendingRequest}, which are too many for a
 * wrapper each, have their own loops.
 */
public final class MemoryRetry {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final Object NOTHING = new Object();

  static {
    LockSupport.parkNanos(0); // The JVM needs memory to link the first call.
  }

  private MemoryRetry() {}

  public static Runnable runnable(Runnable step) {
    BiConsumer<Object, Object> repeated = biConsumer((a, b) -> step.run());
    return () -> repeated.accept(NOTHING, NOTHING);
  }

  public static <A> Consumer<A> consumer(Consumer<A> step) {
    BiConsumer<A, Object> repeated = biConsumer((a, b) -> step.accept(a));
    return a -> repeated.accept(a, NOTHING);
  }

  public static <A extends @Nullable Object, B extends @Nullable Object>
      BiConsumer<A, B> biConsumer(BiConsumer<A, B> step) {
    BiFunction<A, B, Object> once = (a, b) -> {
      step.accept(a, b);
      return NOTHING;
    };
    return (a, b) -> repeat(once, a, b);
  }

  public static <R> Supplier<R> supplier(Supplier<R> step) {
    BiFunction<Object, Object, R> once = (a, b) -> step.get();
    return () -> repeat(once, NOTHING, NOTHING);
  }

  private static <A extends @Nullable Object, B extends @Nullable Object, R> R repeat(
      BiFunction<A, B, R> step, A a, B b) {
    while (true) {
      try {
        return step.apply(a, b);
      } catch (OutOfMemoryError _) {
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }
}
