// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.core.api.DecisionRequest;
import io.quorate.runtime.request.PendingRequest;

/** An operator's request to decide a failed command. It completes with the command's index. */
public final class PendingDecision extends PendingRequest<Long> implements DecisionRequest {
  private final long index;
  private final boolean asFailed;

  public PendingDecision(long index, boolean asFailed, long madeAt, long deadline) {
    super(madeAt, deadline);
    this.index = index;
    this.asFailed = asFailed;
  }

  @Override
  public long index() {
    return index;
  }

  @Override
  public boolean asFailed() {
    return asFailed;
  }

  @Override
  protected RaftException timeout() {
    return new OutcomeUnknownException("the decision was not committed in time");
  }

  @Override
  public RaftException stopped(String reason) {
    return new OutcomeUnknownException("the node stopped meanwhile: " + reason);
  }

  @Override
  public String toString() {
    return "the command at index " + index + " counts as " + (asFailed ? "failed" : "applied");
  }
}
