// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.core.RaftCore;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.worker.Workers;

/**
 * Passes reads straight to the state machine while the leader has a lease. So they need not wait
 * for the loop of the group.
 *
 * <p>This is possible only between two batches of the loop. Then the state machine has received
 * everything that the leader has committed, and nobody else can commit before the lease ends.
 */
public final class LeaseReads {
  private final Workers.Worker<ApplierTask> applier;
  private final Workers.Worker<LoopTask> loop;

  /** End of the lease, or 0 while reads must go to the loop. */
  private volatile long leaseEnd;

  public LeaseReads(Workers.Worker<ApplierTask> applier, Workers.Worker<LoopTask> loop) {
    this.applier = applier;
    this.loop = loop;
  }

  /** Sends further reads to the loop. Called before each batch of the loop. */
  public void pause() {
    if (leaseEnd != 0) {
      leaseEnd = 0;
    }
  }

  /** Allows reads again if the leader has a lease. Called after each batch of the loop. */
  public void resume(RaftCore core) {
    long end = core.leaseEnd();
    if (end != 0) {
      leaseEnd = end;
    }
  }

  /**
   * Passes a read to the state machine. Returns false if the loop must handle the read.
   *
   * <p>The read checks the lease again after its query. If the lease has ended, the read goes to
   * the loop.
   */
  public boolean take(PendingRead<?> read) {
    long end = leaseEnd;
    if (end == 0 || !read.lease() || read.madeAt - end >= 0) {
      return false;
    }
    read.validUntil(end);
    // The loop ends the read at its deadline.
    return read.enterQueue() && loop.postLazily(read, read.deadline) && applier.post(read);
  }
}
