// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.RaftException;
import io.quorate.SnapshotFailedException;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.request.PendingRequest;

/** A user's request for a snapshot. */
public final class PendingSnapshot extends PendingRequest<SnapshotMetadata> implements ApplierTask {
  public PendingSnapshot(long madeAt) {
    super(madeAt, NO_DEADLINE);
  }

  @Override
  protected RaftException timeout() {
    return new SnapshotFailedException("it did not end");
  }
}
