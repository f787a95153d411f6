// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.OverloadedException;
import io.quorate.core.Proposal;
import io.quorate.core.Refusal;
import io.quorate.runtime.context.CoreHandle;

/** Fails the requests that the core or the leader has refused, or lets them begin again. */
public final class RequestOutcomes {

  private final CoreHandle group;
  private final UserCalls userCalls;
  private final RefusedRequests refused;
  private String stopReason = "failed";

  /** Reason that the leader of {@link #overloadTerm} gave for its last refusal of commands. */
  private String overload = "";

  private long overloadTerm = -1;

  public RequestOutcomes(CoreHandle group, UserCalls userCalls, RefusedRequests refused) {
    this.group = group;
    this.userCalls = userCalls;
    this.refused = refused;
  }

  /** Sets the reason that later requests get, because the server has stopped. */
  public void onStopped(String reason) {
    stopReason = reason;
  }

  /** Handles a refusal: the request fails, or begins again when there may be another leader. */
  public void refused(PendingRequest<?> request, Refusal reason) {
    switch (reason) {
      case NOT_LEADER, TRANSFERRING -> {
        if (group.isRemoved()) {
          userCalls.fail(request, request.removed());
        } else {
          refused.add(request);
        }
      }
      case TOO_MANY -> userCalls.fail(request, new OverloadedException(whyOverloaded(request)));
      case STALLED ->
        userCalls.fail(
            request,
            new OverloadedException(
                "the state machine of " + group.status().self() + " makes no progress"));
      case DISK_FULL ->
        userCalls.fail(
            request,
            new OverloadedException("the disks of "
                + group.status().fullDisks()
                + " are full, so free some space there"));
      case STOPPED -> userCalls.fail(request, request.stopped(stopReason));
    }
  }

  /** Notes why the leader of this term is about to refuse commands of this server. */
  public void onLeaderOverloaded(long term, String reason) {
    overloadTerm = term;
    overload = reason;
  }

  private String whyOverloaded(PendingRequest<?> request) {
    if (!(request instanceof Proposal)) {
      return "too many requests wait for the leader";
    }
    return overloadTerm == group.status().term()
        ? overload
        : "too many requests wait for the leader, or disks are full";
  }
}
