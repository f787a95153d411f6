// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.message.AdminRequest;
import io.quorate.message.AdminResponse;
import io.quorate.message.AdminResponse.Declined;
import io.quorate.message.Message;
import io.quorate.message.PreVoteResponse;
import io.quorate.message.Propose;
import io.quorate.message.ReadIndex;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The second meanings of values in old messages. The layout of these messages is fixed, so later
 * releases say new things with values that earlier ones never send, and ignore or tolerate. All of
 * them must stay on the wire ({@code docs/compatibility.md}).
 */
public final class WireSentinels {
  /** Number of a message that belongs to no request. */
  private static final long NO_REQUEST = 0;

  /** Distance between the numbers of two {@link Propose} messages, which leaves room for a mark. */
  public static final long PROPOSE_STEP = 256;

  private static final long CHAINED = PROPOSE_STEP - 1;

  private WireSentinels() {}

  /**
   * Returns the number for a {@link Propose} that the leader may append only if it has appended the
   * one with the number before.
   */
  public static long chained(long number) {
    return number | CHAINED;
  }

  /** Returns the number of a {@link Propose} without the mark of {@link #chained}. */
  public static long unchained(long number) {
    return (number & CHAINED) == CHAINED ? number - CHAINED : number;
  }

  /** Returns the number for an {@link AdminRequest}, whose sign says that the caller insists. */
  public static long adminNumber(long number, boolean insists) {
    return insists ? -number : number;
  }

  /** Returns whether the caller wants a change without the leader's checks. */
  public static boolean insists(AdminRequest request) {
    return request.request() < 0;
  }

  /**
   * Returns the number of a request to spread the leaders, marked to respect priorities. An earlier
   * release would ignore the mark, so it must not get this number.
   */
  public static long byPriority(long spreadRequest) {
    return spreadRequest | Long.MIN_VALUE;
  }

  /** Returns whether a request to spread the leaders has the mark of {@link #byPriority}. */
  public static boolean isByPriority(long spreadRequest) {
    return spreadRequest < 0;
  }

  /** Returns the reason why commands are refused, for which their answer has no room. */
  public static Message overloadNotice(Propose refused, String reason) {
    return new AdminResponse(
        refused.log(),
        refused.to(),
        refused.from(),
        refused.term(),
        NO_REQUEST,
        new Declined(reason));
  }

  /** Returns the reason in an {@link #overloadNotice}, or null for any other answer. */
  public static @Nullable String overloadReason(AdminResponse answer) {
    return answer.request() == NO_REQUEST && answer.outcome() instanceof Declined notice
        ? notice.reason()
        : null;
  }

  /** Returns a question that every role answers with its term, and a leader with heartbeats. */
  public static Message call(LogId log, NodeId from, NodeId to, long term) {
    return new ReadIndex(log, from, to, term, NO_REQUEST);
  }

  /** Returns whether a question is a {@link #call}. */
  public static boolean isCall(ReadIndex question) {
    return question.request() == NO_REQUEST;
  }

  /** Returns a message that wakes a quiescent leader, and has no other effect. */
  public static Message wakeUp(LogId log, NodeId from, NodeId to, long term, long diskId) {
    return new PreVoteResponse(log, from, to, term, false, diskId, 0);
  }

  /** Returns the news for the sender of a request that the configuration at this index lacks it. */
  public static Message removalNotice(Message request, long term, long diskId, long removedAt) {
    return new PreVoteResponse(
        request.log(), request.to(), request.from(), term, false, diskId, removedAt);
  }
}
