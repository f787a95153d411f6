// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.structures.lease.Lease;
import io.quorate.structures.session.Session;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The lease on which the {@linkplain ReplicatedMap#withOwner ephemeral entries} of a process hang,
 * like a session of ZooKeeper. The process renews it together with its locks. It ends, and its
 * entries vanish, if the process dies, is cut off for about a lease, or closes its
 * {@link Structures}. {@link Structures#processLease} then gives a new one. For service discovery,
 * prefer {@link ReplicatedMap#register}, whose entry also outlasts an outage of the cluster. Safe
 * for use by any thread.
 */
public final class ProcessLease {
  private final Session session;
  private final Lease lease;

  /** The source that gives all callers the same object for the same lease. */
  static final class Source {
    private final Session session;
    private @Nullable CompletableFuture<Lease> claim;
    private @Nullable CompletableFuture<ProcessLease> view;

    Source(Session session) {
      this.session = session;
    }

    @SuppressWarnings("UndefinedEquals") // Each lease has a future of its own.
    synchronized CompletableFuture<ProcessLease> current() {
      CompletableFuture<Lease> present = session.processLeases().get();
      if (view == null || !present.equals(claim)) {
        view = present.thenApply(lease -> new ProcessLease(session, lease));
        claim = present;
      }
      return view;
    }
  }

  ProcessLease(Session session, Lease lease) {
    this.session = session;
    this.lease = lease;
  }

  /**
   * Returns whether this process counts the lease as held, without a request. It turns false before
   * the entries vanish.
   */
  public boolean isHeld() {
    return session.keeper().keepOrLose(lease);
  }

  /**
   * Returns a future like {@link FencedLock#whenLost}, which completes when {@link #isHeld} turns
   * false. Each call returns a future whose stages get a task of their own, so they may block
   * without hiding the loss from other callers. At most 256 of these tasks run at a time. If that
   * many block, further futures wait, so do long work in {@code thenRunAsync} with an executor of
   * your own. It does not report that somebody has overwritten or removed an entry.
   */
  public CompletableFuture<Void> whenLost() {
    return session.keeper().whenLost(lease);
  }

  long fenceIn(Session user) {
    if (!session.equals(user)) {
      throw new IllegalArgumentException("the lease belongs to other Structures");
    }
    return lease.fence();
  }
}
