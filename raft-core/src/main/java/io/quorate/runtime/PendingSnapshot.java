// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.RaftException;
import io.quorate.SnapshotFailedException;
import io.quorate.model.SnapshotMetadata;

/** A user's request for a snapshot. */
final class PendingSnapshot extends PendingRequest<SnapshotMetadata> implements ApplierTask {
  PendingSnapshot(long madeAt) {
    super(madeAt, NO_DEADLINE);
  }

  @Override
  RaftException timeout() {
    return new SnapshotFailedException("it did not end");
  }
}
