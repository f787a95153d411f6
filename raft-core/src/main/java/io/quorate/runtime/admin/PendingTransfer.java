// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import io.quorate.RaftException;
import io.quorate.TransferFailedException;
import io.quorate.core.api.TransferRequest;
import io.quorate.model.NodeId;
import io.quorate.runtime.request.PendingRequest;
import org.jspecify.annotations.Nullable;

/**
 * A user's request to transfer leadership. It has no deadline, because the core gives up a target
 * that does not catch up.
 */
public final class PendingTransfer extends PendingRequest<NodeId> implements TransferRequest {
  private final @Nullable NodeId target;

  public PendingTransfer(@Nullable NodeId target, long madeAt) {
    super(madeAt, NO_DEADLINE);
    this.target = target;
  }

  @Override
  public @Nullable NodeId target() {
    return target;
  }

  @Override
  public boolean isPlanned() {
    return true;
  }

  @Override
  protected RaftException timeout() {
    return new TransferFailedException("it did not end");
  }
}
