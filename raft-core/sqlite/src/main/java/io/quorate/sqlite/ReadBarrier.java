// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.StatePosition;
import io.quorate.concurrent.Waits;
import io.quorate.runtime.worker.WorkerThread;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The wait that keeps a read of the database from being stale. Safe for use by any thread. */
@NullMarked
final class ReadBarrier {
  private final ScopedValue<Boolean> inOwnQuery = ScopedValue.newInstance();
  private volatile @Nullable RaftNode<?, ?> node;
  private volatile boolean isStarting;

  /** A cluster has written the database, and no test or rehearsal has taken it over. */
  private volatile boolean isReplica;

  ReadBarrier(StatePosition stored) {
    // Only servers store an identity. The test tools reopen databases with other positions.
    isReplica = stored.cluster().matches("\\p{XDigit}{32}");
  }

  void useNode(@Nullable RaftNode<?, ?> started) {
    isStarting = true;
    node = started;
  }

  /** Notes that somebody runs the state machine. Unless that is a node, no write is missing. */
  void onDriven() {
    isReplica = false;
  }

  /** Returns a query whose reads do not wait, because the node has given it its consistency. */
  <T> Supplier<T> asOwnQuery(Supplier<T> query) {
    return () -> ScopedValue.where(inOwnQuery, true).call(query::get);
  }

  /** Waits until the database has all acknowledged commands, or throws. */
  void await() {
    RaftNode<?, ?> started = node;
    // The callbacks of a watch can run within the query that begins it.
    boolean isQuery = inOwnQuery.isBound() && !WorkerThread.isInCallback();
    if (isQuery || (started == null && !isReplica && !isStarting)) {
      return;
    } else if (started == null) {
      throw new IllegalStateException(
          "the database may lack acknowledged commands until its node has started");
    } else if (WorkerThread.isCurrent()) {
      throw new IllegalStateException("read() cannot wait for acknowledged commands on a thread of"
          + " Quorate: call it within node.read of its own node, in a callback with thenCompose");
    }
    try {
      Waits.join(started.read(() -> true));
    } catch (CompletionException e) {
      throw e.getCause() instanceof RaftException cause ? RaftException.forCaller(cause) : e;
    }
  }
}
