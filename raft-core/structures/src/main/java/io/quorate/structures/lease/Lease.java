// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.LockName;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What this process knows of one of its claims. Only the {@link LeaseKeeper} writes the fields,
 * under its monitor, except that the {@link Acquisition} sets {@link #mayBeHandle} and completes
 * {@link #requested}.
 */
public final class Lease {
  /** The phases, in their order. Each can be followed by {@code ENDED}. */
  enum Phase {
    /** The request is under way. A renewal could overtake it, and would find no claim. */
    REQUESTED,
    /** The claim is in the state, but not in the hands of the user. */
    ACCEPTED,
    HELD,
    /** The release waits behind earlier writes. Their token must stay valid, so renewals go on. */
    RELEASING,
    ENDED
  }

  public final ClaimId id;
  public final LockName lock;

  /**
   * The only thread that can release the lock, or null for a candidate, a handle, a process lease
   * or a registration.
   */
  final @Nullable Thread thread;

  /** Succeeds when the request has any outcome. */
  final CompletableFuture<Void> requested = new CompletableFuture<>();

  /** Fires if a held lease ends without a release. Null while nobody has asked for it. */
  @Nullable
  LossSignal lost;

  Phase phase = Phase.REQUESTED;

  /** The token, from the phase {@code HELD} on. */
  long fence;

  /**
   * Local time at which the last confirmed request or renewal was sent. The servers count the lease
   * from its entry, which is later.
   */
  long confirmedAt;

  /** Whether the claim may have become a handle, and so may outlast the lease of its process. */
  volatile boolean mayBeHandle;

  /** Local time at which the request was sent that has turned the claim into a handle. */
  long detachedAt;

  /**
   * Whether the lease counts as held until the servers have ended it, because it excludes nobody.
   */
  boolean isOfRegistration;

  /** Why a held lease was lost, or null. */
  @Nullable
  String loss;

  Lease(ClaimId id, LockName lock, @Nullable Thread thread, long requestedAt) {
    this.id = id;
    this.lock = lock;
    this.thread = thread;
    this.confirmedAt = requestedAt;
  }

  public long fence() {
    return fence;
  }

  /** Returns whether the user's code may rely on this lease. */
  boolean mayBeInUse() {
    return phase == Phase.HELD && (thread == null || thread.isAlive());
  }
}
