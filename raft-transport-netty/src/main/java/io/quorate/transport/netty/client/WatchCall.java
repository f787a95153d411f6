// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Codec;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.WatchTimeoutField;
import io.quorate.wire.Fields;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A watch. A server answers as soon as the condition holds, or after a short time that it does not.
 * The client then asks again, and so finds out if that server has lost its cluster.
 */
public final class WatchCall<A> extends ClientCall<Optional<A>> {
  /** Longest time for which one request waits. */
  static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Time after the end of the wait in which the last answer can still arrive. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ClientRequest.Ask ask;
  private final Codec<A> answers;
  private final long waitsUntil;

  /** The limit from which this watch has taken a place, or null. */
  final AtomicReference<@Nullable Semaphore> place = new AtomicReference<>();

  public WatchCall(ClientRequest.Ask ask, Codec<A> answers, long waitsUntil) {
    super(waitsUntil + GRACE_NANOS);
    this.ask = ask;
    this.answers = answers;
    this.waitsUntil = waitsUntil;
  }

  @Override
  ClientRequest.Action action() {
    return ask;
  }

  @Override
  Fields fields() {
    long nanos = Math.min(waitsUntil - System.nanoTime(), WAIT_NANOS);
    return WatchTimeoutField.fields((int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos)) + 1);
  }

  @Override
  int size() {
    return ask.question().size();
  }

  @Override
  boolean isOver() {
    // The server keeps the request of a cancelled watch until its time has passed.
    return (future.isDone() && first == null) || super.isOver();
  }

  @Override
  void onEnded() {
    Semaphore places = place.getAndSet(null);
    if (places != null) {
      places.release();
    }
  }

  /** Returns whether the client must ask again after this successful answer. */
  boolean goesOnAfter(ClientResponse response) {
    return response.outcome() == Outcome.DONE_WITH_NULL
        && !future.isDone()
        && System.nanoTime() - waitsUntil < 0;
  }

  @Override
  void succeed(ClientResponse response) {
    future.complete(
        response.outcome() == Outcome.DONE
            ? Optional.of(answers.decode(response.content()))
            : Optional.empty());
  }

  @Override
  void fail(ClientResponse response) {
    future.completeExceptionally(new IllegalArgumentException(
        "the watch " + ask.query() + " failed: " + response.content().toUtf8()));
  }
}
