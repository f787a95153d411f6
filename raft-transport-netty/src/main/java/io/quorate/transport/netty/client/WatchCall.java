// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Codec;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ExpectedMachine.StandingWatch;
import io.quorate.client.WatchTimeoutField;
import io.quorate.wire.Fields;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A watch. A server answers as soon as the condition holds, or after a short time that it does not.
 * The client then asks again, and so finds out if that server has lost its cluster. Between its
 * first and its last request, a {@link StandingWatch} is usually one of the {@link ParkedWatches}.
 */
public final class WatchCall<A> extends ClientCall<Optional<A>> {
  /** Longest time for which a request waits that is not parked. */
  private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

  static final long PARK_NANOS = TimeUnit.MILLISECONDS.toNanos(WatchTimeoutField.MAX_MILLIS);

  /** Size of the largest question that a server is asked to keep for so long. */
  private static final int MAX_PARKED_BYTES = 4 << 10;

  /** Time after the end of the wait in which the last answer can still arrive. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Time of failures after which a standing watch ends, so that its caller can report them. */
  private static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ClientRequest.Ask ask;
  private final Codec<A> answers;
  private final long waitsUntil;

  /** The limit from which this watch has taken a place, or null. */
  final AtomicReference<@Nullable Semaphore> place = new AtomicReference<>();

  /** The attempt that a server has just answered, or null. */
  @Nullable
  Attempt lastSuccess;

  private volatile boolean isParked;

  /** Time of the first failed attempt since the last success, or null. */
  private @Nullable Long failingSince;

  public WatchCall(ClientRequest.Ask ask, Codec<A> answers, long waitsUntil) {
    super(waitsUntil + GRACE_NANOS);
    this.ask = ask;
    this.answers = answers;
    this.waitsUntil = waitsUntil;
  }

  boolean isReserved() {
    return answers instanceof StandingWatch<?> standing && standing.isReserved();
  }

  @Override
  ClientRequest.Action action() {
    return ask;
  }

  @Override
  Fields fields() {
    long nanos = waitNanos(System.nanoTime());
    return WatchTimeoutField.fields((int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos)) + 1);
  }

  /** Returns the time for which a request waits. An empty result needs a recent read. */
  long waitNanos(long now) {
    long rest = waitsUntil - now;
    return isParked ? Math.min(rest - WAIT_NANOS, PARK_NANOS) : Math.min(rest, WAIT_NANOS);
  }

  /** Lets the next request wait for long. Returns false if this watch is not fit for that. */
  boolean park(long now) {
    isParked = answers instanceof StandingWatch<?>
        && waitsUntil - now > 2 * WAIT_NANOS
        && size() <= MAX_PARKED_BYTES;
    if (future.isDone()) {
      isParked = false; // The thread that has cancelled the watch may have missed the flag.
    }
    return isParked;
  }

  /** Returns whether the watch was parked. */
  boolean unpark() {
    boolean wasParked = isParked;
    isParked = false;
    return wasParked;
  }

  boolean isParked() {
    return isParked;
  }

  @Override
  int size() {
    return ask.question().size();
  }

  void onSuccess(Attempt attempt) {
    lastSuccess = attempt;
    failingSince = null;
  }

  void onFailure(long now) {
    if (failingSince == null && answers instanceof StandingWatch<?>) {
      failingSince = now;
    }
  }

  @Override
  boolean isOver() {
    boolean isInOutage = failingSince != null && System.nanoTime() - failingSince >= OUTAGE_NANOS;
    // The server keeps the request of a cancelled watch until its time has passed.
    return ((future.isDone() || isInOutage) && first == null) || super.isOver();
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
