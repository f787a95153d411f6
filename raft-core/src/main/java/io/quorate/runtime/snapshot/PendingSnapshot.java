// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.RaftException;
import io.quorate.SnapshotFailedException;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.request.PendingRequest;

/** A user's request for a snapshot. */
public final class PendingSnapshot extends PendingRequest<SnapshotMetadata> implements ApplierTask {
  /** What the request needs. */
  public enum Purpose {
    /** A copy of the state in the snapshot store. */
    COPY,
    /** A state that can be read for a while. */
    BACKUP
  }

  private final Purpose purpose;

  public PendingSnapshot(long madeAt, Purpose purpose) {
    super(madeAt, NO_DEADLINE);
    this.purpose = purpose;
  }

  public boolean isForBackup() {
    return purpose == Purpose.BACKUP;
  }

  @Override
  protected RaftException timeout() {
    return new SnapshotFailedException("it did not end");
  }
}
