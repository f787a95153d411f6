// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static java.util.Objects.requireNonNull;

import io.quorate.CommandFailedException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.UnavailableException;
import io.quorate.model.Bytes;
import io.quorate.session.KeyedCommand;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionDecision.KeyRefused;
import io.quorate.wire.Fields;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A command of a remote client. All attempts have the same session and number, unless the
 * {@link ClientSession} knows that none of them was applied.
 *
 * <p>Used by one thread at a time.
 */
public final class RetriedCommand {
  /** Longest pause after a refusal by an overloaded server, because later commands wait too. */
  public static final int MAX_PAUSE_MILLIS = 250;

  /** A large command pauses for longer, so that its retries need about 1 MB/s. */
  private static final int BYTES_PER_MILLI = 1000;

  final Thread sender = Thread.currentThread();
  final Bytes bytes;
  final RetryState retries;
  private final boolean hasKey;

  /** The command in its session, or null while it waits for a number. */
  @Nullable
  SessionCommand numbered;

  boolean isUrgent;

  /** Position among all commands of the {@link ClientSession}, which a new session keeps. */
  long ticket;

  /** Place among the open commands, or null if the command is urgent or not open. */
  CommandChain.@Nullable Link<?> link;

  /** The first ticket. A command that returns from the {@link BlockedSenders} gets another one. */
  long arrival;

  /** Time at which the session got the command. */
  long madeAt;

  /** A server has had no room for the size of the command. */
  boolean lacksRoom;

  /** End of the pause after that refusal. */
  long retryAt;

  /** The command spends that pause in the chain. */
  boolean isResting;

  /** The command is being retried, while later ones are blocked. */
  boolean isProbe;

  /** The owner of the session will send the command after a pause. */
  boolean isPausing;

  // The last attempt, for the LoadShedding. The place is 0 unless the command is in flight.
  long sentAt;
  long attempt;
  int place;

  private int pauses;

  /** Creates a command of the calling thread, without a number. */
  public RetriedCommand(Bytes bytes, RetryState retries) {
    this.bytes = bytes;
    this.retries = retries;
    this.hasKey = KeyedCommand.isAt(bytes, 0);
  }

  /** Takes a new command out of the order, so that it waits for no other, and none for it. */
  public void markUrgent() {
    isUrgent = true;
  }

  /** Returns a number that is higher for each later command. */
  public long ticket() {
    return ticket;
  }

  /** Notes a pause before a retry, and returns the number of pauses so far. */
  public int countPause() {
    return ++pauses;
  }

  /** Returns the longest pause after a refusal by an overloaded server. */
  public int maxPauseMillis() {
    return Math.max(MAX_PAUSE_MILLIS, size() / BYTES_PER_MILLI);
  }

  /** Begins the pause after a refusal for the size of the command. */
  void rest(long now) {
    int doublings = Math.min(pauses++, 5);
    int millis = 100 << doublings;
    lacksRoom = true;
    retryAt = now + TimeUnit.MILLISECONDS.toNanos(Math.min(millis, maxPauseMillis()));
    isResting = true;
  }

  /** Returns the number of bytes of the encoded command. */
  public int size() {
    return bytes.size();
  }

  /** Returns the fields of the next attempt. */
  public Fields fields() {
    int distance = link == null ? 0 : link.distance();
    Fields fields = hasKey ? IdempotencyKeyField.FIELDS : Fields.NONE;
    return distance == 0 ? fields : PredecessorField.addTo(fields, distance);
  }

  /** Returns the request for the next attempt. */
  public ClientRequest.Propose action() {
    return new ClientRequest.Propose(requireNonNull(numbered, "the command has no number"));
  }

  /** Returns the failure for an answer that ends the command without a result. */
  public RaftException failure(ClientResponse response) {
    String reason = response.content().toUtf8();
    return switch (response.outcome()) {
      case RESULT_LOST ->
        RaftException.withReason(
            ReasonField.in(response), OutcomeUnknownException.ofLostResult(reason));
      // One server can refuse a command that another one has accepted before.
      case REFUSED ->
        retries.isUnknown()
            ? new OutcomeUnknownException(reason)
            : RaftException.withReason(
                ReasonField.in(response), CommandFailedException.ofRefusal(reason, null));
      default ->
        switch (ReasonField.in(response)) {
          case KEYS_FULL -> noRoom(ReasonField.millisIn(response));
          case KEYS_OFF -> new UnavailableException(reason);
          default ->
            RaftException.withReason(
                ReasonField.in(response), new CommandFailedException(reason, null));
        };
    };
  }

  private static OverloadedException noRoom(long millis) {
    return millis == 0
        ? new OverloadedException(KeyRefused.NO_ROOM.reason())
        : new OverloadedException(KeyRefused.NO_ROOM.reason(), Duration.ofMillis(millis));
  }
}
