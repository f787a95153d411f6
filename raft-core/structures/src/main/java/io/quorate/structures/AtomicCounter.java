// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.structures.session.Request;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Bounds;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A linearizable {@code long} of a whole cluster, with the methods of
 * {@link java.util.concurrent.atomic.AtomicLong}. It begins at 0 and wraps around on overflow. A
 * counter at 0 takes no room, so {@code set(0)} deletes it.
 *
 * <p>Each call is one request. {@link Structures} describes its failures and threads.
 */
public final class AtomicCounter {
  private final Session session;
  private final String name;
  private final long fence;

  AtomicCounter(Session session, String name, long fence) {
    this.session = session;
    this.name = Bounds.name(name);
    this.fence = fence;
  }

  /** Returns the name of this counter. */
  public String getName() {
    return name;
  }

  /**
   * Returns a view of this counter whose writes take place only while this token belongs to the
   * holder of a lock or the leader of an election. Otherwise they throw a
   * {@link LockOwnershipLostException}. The check is atomic with the write.
   *
   * @throws IllegalArgumentException if the token is not positive
   */
  public AtomicCounter withFence(long fence) {
    return new AtomicCounter(session, name, Structures.requireFence(fence));
  }

  /** Returns the value. */
  public long get() {
    return value().await();
  }

  /** Returns the value, without blocking. */
  public CompletableFuture<Long> getAsync() {
    return value().async();
  }

  /** Sets the value. */
  public void set(long value) {
    var _ = getAndSet(value);
  }

  /** Sets the value, and returns the previous one. */
  public long getAndSet(long value) {
    return assign(null, value, Result::number).await();
  }

  /** Sets the value and returns the previous one, without blocking. */
  public CompletableFuture<Long> getAndSetAsync(long value) {
    return assign(null, value, Result::number).async();
  }

  /** Sets the value if it is the expected one, and returns whether it was. */
  public boolean compareAndSet(long expected, long value) {
    return assign(expected, value, Result::isYes).await();
  }

  /** Works like {@link #compareAndSet}, without blocking. */
  public CompletableFuture<Boolean> compareAndSetAsync(long expected, long value) {
    return assign(expected, value, Result::isYes).async();
  }

  /** Adds a number, and returns the new value. */
  public long addAndGet(long delta) {
    return add(delta).await();
  }

  /** Adds a number and returns the new value, without blocking. */
  public CompletableFuture<Long> addAndGetAsync(long delta) {
    return add(delta).async();
  }

  /** Adds a number, and returns the previous value. */
  public long getAndAdd(long delta) {
    return addAndGet(delta) - delta;
  }

  /** Adds one, and returns the new value. */
  public long incrementAndGet() {
    return addAndGet(1);
  }

  /** Adds one and returns the new value, without blocking. */
  public CompletableFuture<Long> incrementAndGetAsync() {
    return addAndGetAsync(1);
  }

  /** Adds one, and returns the previous value. */
  public long getAndIncrement() {
    return getAndAdd(1);
  }

  /** Subtracts one, and returns the new value. */
  public long decrementAndGet() {
    return addAndGet(-1);
  }

  /** Subtracts one, and returns the previous value. */
  public long getAndDecrement() {
    return getAndAdd(-1);
  }

  /** Returns the name, in a form that may change. */
  @Override
  public String toString() {
    return "AtomicCounter[" + name + "]";
  }

  private Request<Long> value() {
    return session.read(new Question.CounterValue(name), Result::number);
  }

  private Request<Long> add(long delta) {
    return session.command(
        new Command.Add(name, delta, fence), previous -> previous.number() + delta);
  }

  private <T> Request<T> assign(@Nullable Long expected, long value, Function<Result, T> meaning) {
    return session.command(new Command.Assign(name, expected, value, fence), meaning);
  }
}
