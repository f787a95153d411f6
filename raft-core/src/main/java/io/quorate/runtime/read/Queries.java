// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.OverloadedException;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.StateRefCount;
import io.quorate.text.Failures;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs the queries of reads for which the state is new enough. */
public final class Queries {
  private final NodeContext node;
  private final StateRefCount refCount;

  public Queries(NodeContext node, StateRefCount refCount) {
    this.node = node;
    this.refCount = refCount;
  }

  /** Runs a query, or passes it to its executor. Only the applier calls this method. */
  public void begin(PendingRead<?> read) {
    Executor executor = read.executor();
    if (executor == null || read.isEnded()) {
      run(read, () -> {});
      return;
    }
    // An executor may queue a task and throw nevertheless, for example if no thread can start.
    AtomicBoolean isTaken = new AtomicBoolean();
    read.setAtExecutor(true);
    try {
      executor.execute(() -> {
        if (!isTaken.getAndSet(true)) {
          runBeside(read);
        }
      });
    } catch (Throwable e) {
      if (!isTaken.getAndSet(true)) {
        read.leavePlace();
        read.fail(
            new OverloadedException("the executor has refused the read: " + Failures.describe(e)));
      }
    }
  }

  /** Uses the state only from now on, so that a long queue of the executor holds nothing back. */
  private void runBeside(PendingRead<?> read) {
    if (refCount.enter()) {
      run(read, refCount::leave);
      return;
    }
    read.setAtExecutor(false);
    if (!node.applier().post(read)) { // It passes the read on again after the restore.
      drop(read);
      read.fail(read.stopped("closed"));
    }
  }

  private void run(PendingRead<?> read, Runnable afterQuery) {
    read.leavePlace();
    // If the lease expired before the answer was ready, a quorum must confirm the read.
    if (!read.run(node.workers(), refCount, afterQuery) && !node.loop().post(read)) {
      read.fail(read.stopped("closed"));
    }
  }

  /** Frees the place of a read whose node is being closed. */
  public void drop(PendingRead<?> read) {
    read.leavePlace();
  }
}
