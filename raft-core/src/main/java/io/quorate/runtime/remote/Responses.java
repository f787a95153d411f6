// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import io.quorate.CommandFailedException;
import io.quorate.CompactedException;
import io.quorate.HistoryReplacedException;
import io.quorate.MembershipChangeException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.SnapshotFailedException;
import io.quorate.TransferFailedException;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.PredecessorField;
import io.quorate.client.Preview10Texts;
import io.quorate.client.ReasonField;
import io.quorate.model.Bytes;
import io.quorate.runtime.proposal.OutOfOrderException;
import io.quorate.runtime.proposal.SessionEndedException;
import io.quorate.text.FailureReason;
import io.quorate.text.Failures;
import io.quorate.text.QueryException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** The responses to remote clients. */
final class Responses {
  private Responses() {}

  /** Passes a response, or that for its failure, to the responder. */
  static void respond(
      CompletableFuture<ClientResponse> answer, Consumer<ClientResponse> responder) {
    CompletableFuture<?> _ = answer.whenComplete(
        (response, failure) -> responder.accept(failure == null ? response : responseTo(failure)));
  }

  static CompletableFuture<ClientResponse> refuse(String reason) {
    return CompletableFuture.completedFuture(ClientResponse.of(Outcome.REFUSED, reason));
  }

  static CompletableFuture<ClientResponse> refuse(FailureReason reason, String text) {
    return CompletableFuture.completedFuture(ReasonField.refusal(Outcome.REFUSED, reason, text));
  }

  static CompletableFuture<ClientResponse> useAnotherServer(String reason) {
    return CompletableFuture.completedFuture(ClientResponse.of(Outcome.TRY_AGAIN, reason));
  }

  static ClientResponse answer(Bytes content) {
    return new ClientResponse(Outcome.DONE, 0, 0, content);
  }

  static ClientResponse responseTo(Throwable thrown) {
    Throwable cause = thrown.getCause();
    Throwable failure = thrown instanceof CompletionException && cause != null ? cause : thrown;
    // The state machine of this server may have thrown any exception.
    if (failure instanceof CompactedException compacted) {
      String text = failure instanceof HistoryReplacedException ? failure.getMessage() : "";
      return new ClientResponse(
          Outcome.COMPACTED, compacted.firstIndex(), 0, Bytes.utf8(String.valueOf(text)));
    }
    if (failure instanceof OutOfOrderException early) {
      return PredecessorField.missing(early.mayBeApplied() ? Outcome.UNKNOWN : Outcome.OVERLOADED);
    }
    FailureReason reason = RaftException.reasonOf(failure);
    if (reason == FailureReason.KEYS_FULL && failure instanceof OverloadedException full) {
      // The command has used up its number, so its client must not send it again.
      long millis = full.retryAfter().orElse(Duration.ZERO).toMillis();
      return ReasonField.refusal(
          Outcome.FAILED, reason, Preview10Texts.keysFullFor(millis), millis);
    }
    Outcome outcome = Outcome.FAILED;
    if (failure instanceof SessionEndedException) {
      outcome = Outcome.SESSION_ENDED;
    } else if (failure instanceof OutcomeUnknownException unknown) {
      outcome = unknown.isHandled() ? Outcome.RESULT_LOST : Outcome.UNKNOWN;
    } else if (failure instanceof OverloadedException) {
      // A client stays with a server that is overloaded, because the others would be too.
      outcome = reason == FailureReason.LAGGING ? Outcome.TRY_AGAIN : Outcome.OVERLOADED;
    } else if (failure instanceof RaftException && !isFinal(failure)) {
      outcome = Outcome.TRY_AGAIN;
    }
    return ReasonField.refusal(outcome, reason, textOf(failure));
  }

  private static String textOf(Throwable failure) {
    if (failure instanceof RaftException known) {
      return known.detail();
    }
    return failure instanceof QueryException
        ? String.valueOf(failure.getMessage())
        : Failures.describe(failure);
  }

  /** Returns whether another attempt would be a new request. */
  private static boolean isFinal(Throwable failure) {
    return failure instanceof CommandFailedException
        || failure instanceof MembershipChangeException
        || failure instanceof TransferFailedException
        || failure instanceof SnapshotFailedException
        // The command is in the log, and has used up its number.
        || RaftException.reasonOf(failure) == FailureReason.KEYS_OFF;
  }
}
