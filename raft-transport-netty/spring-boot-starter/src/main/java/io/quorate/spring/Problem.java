// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.CommandFailedException;
import io.quorate.LeadershipEndedException;
import io.quorate.NodeStoppedException;
import io.quorate.NotLeaderException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.ReadTimeoutException;
import io.quorate.UnavailableException;
import io.quorate.json.RefusedException;
import io.quorate.structures.LimitExceededException;
import io.quorate.structures.LockOwnershipLostException;
import io.quorate.text.FailureReason;
import java.util.Locale;
import java.util.Optional;

/** What a failure of Quorate means for a caller over HTTP. The texts reveal nothing of a server. */
enum Problem {
  REFUSED(400, "The request is not valid, and had no effect", "Correct it before you repeat it."),
  LOCK_LOST(
      409,
      "The lock was lost",
      "Somebody else may hold it now, and writes with its token have no effect. Check the state"
          + " before you begin again."),
  DECLINED(409, "The service has refused the request", "It has given no reason."),
  APPLIED(
      410,
      "The request was applied",
      "It was applied, but its result was not kept. Do not repeat it, also not with a new key."),
  KEY_REUSED(
      422,
      "The idempotency key belongs to another request",
      "This request had no effect. Repeat the first one unchanged, or use a new key."),
  FAILED(500, "The request has failed", "It had no effect. Repeat it only when the cause is gone."),
  HANDLED(
      500,
      "The result is lost",
      "The request was applied or refused, but its result is lost. Do not repeat it without its"
          + " idempotency key."),
  UNAVAILABLE(503, "The service is unavailable", "The request had no effect. Repeat it later."),
  OUTCOME_UNKNOWN(
      504,
      "The outcome is unknown",
      "The request may have been applied. Repeat it only with the same idempotency key, or if it"
          + " may be applied twice.");

  final int status;
  final String title;
  private final String advice;

  Problem(int status, String title, String advice) {
    this.status = status;
    this.title = title;
    this.advice = advice;
  }

  /** Returns the problem, unless the failure is not one of Quorate. */
  static Optional<Problem> of(Throwable failure) {
    if (failure instanceof CommandFailedException failed) {
      return Optional.of(failed.isKeyReused() ? KEY_REUSED : failed.isInvalid() ? REFUSED : FAILED);
    }
    if (failure instanceof OutcomeUnknownException unknown) {
      Problem lost = RaftException.reasonOf(unknown) == FailureReason.REPEAT ? APPLIED : HANDLED;
      return Optional.of(unknown.isHandled() ? lost : OUTCOME_UNKNOWN);
    }
    if (NodeRegistrar.HAS_JSON && failure instanceof RefusedException) {
      return Optional.of(DECLINED);
    }
    if (failure instanceof LockOwnershipLostException) {
      return Optional.of(LOCK_LOST);
    }
    if (failure instanceof LimitExceededException) {
      return Optional.of(FAILED);
    }
    boolean hadNoEffect = failure instanceof NotLeaderException
        || failure instanceof OverloadedException
        || failure instanceof NodeStoppedException
        || failure instanceof ReadTimeoutException
        || failure instanceof LeadershipEndedException
        || failure instanceof UnavailableException;
    return hadNoEffect ? Optional.of(UNAVAILABLE) : Optional.empty();
  }

  /** The names of the constants become these types, which clients compare. */
  String type() {
    return "urn:quorate:" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Only an illegal argument and the refusal of a typed service tell their reason, because other
   * messages are not meant for callers.
   */
  String detail(Throwable failure) {
    if (NodeRegistrar.HAS_JSON
        && failure instanceof RefusedException refusal
        && !refusal.reason().isBlank()) {
      return refusal.reason();
    }
    Throwable cause = failure.getCause();
    return this == REFUSED
            && cause instanceof IllegalArgumentException
            && cause.getMessage() != null
        ? cause.getMessage()
        : advice;
  }
}
