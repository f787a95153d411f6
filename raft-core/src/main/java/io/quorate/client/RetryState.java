// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.UnavailableException;
import io.quorate.client.ClientResponse.Outcome;

/**
 * What a remote client knows about the attempts of one request. It decides whether the client
 * retries the request, and whether the outcome is unknown if the client gives up.
 *
 * <p>Used by one thread at a time.
 */
public final class RetryState {
  /** What the client does after an answer. */
  public enum Next {
    /** Ends the request with the result in the answer. */
    SUCCEED,
    /** Ends the request with the failure in the answer. */
    FAIL,
    /** Asks other servers for the result of the applied command, or else fails the request. */
    FIND_RESULT,
    /** Sends the same request again soon. */
    RETRY,
    /** Sends the same request again after a long pause, because the cluster is overloaded. */
    BACK_OFF,
    /** Calls {@link ClientSession#onExpired}. */
    LEAVE_SESSION
  }

  private boolean isUnderWay;
  private boolean isUnknown;

  /** Notes that a server may carry out the request from now on. */
  public void onSent() {
    isUnderWay = true;
  }

  /** Notes the answer to the last attempt. */
  public Next onAnswer(Outcome outcome) {
    isUnderWay = false;
    isUnknown |= outcome == Outcome.UNKNOWN || outcome == Outcome.RESULT_LOST;
    // The client may lack the memory to pass a result on, and then gives up at the deadline.
    isUnknown |= outcome == Outcome.DONE || outcome == Outcome.DONE_WITH_NULL;
    return switch (outcome) {
      case DONE, DONE_WITH_NULL -> Next.SUCCEED;
      case FAILED, REFUSED, COMPACTED -> Next.FAIL;
      case RESULT_LOST -> Next.FIND_RESULT;
      case TRY_AGAIN, UNKNOWN -> Next.RETRY;
      case OVERLOADED -> Next.BACK_OFF;
      case SESSION_ENDED -> Next.LEAVE_SESSION;
    };
  }

  /** Notes that the last attempt has no answer, although a server may have received it. */
  public void onLost() {
    isUnderWay = false;
    isUnknown = true;
  }

  /** Notes that the last attempt has certainly reached no server. */
  public void onUndelivered() {
    isUnderWay = false;
  }

  /** Returns whether a server has the request, and has not answered yet. */
  public boolean isUnderWay() {
    return isUnderWay;
  }

  /** Returns whether an earlier attempt may have had an effect. No later answer changes that. */
  public boolean isUnknown() {
    return isUnknown;
  }

  /** Returns the failure of a request that can change something, if the client gives it up now. */
  public RaftException failureOfWrite(String reason) {

    return isUnderWay || isUnknown
        ? new OutcomeUnknownException(reason)
        : new UnavailableException(reason);
  }
}
