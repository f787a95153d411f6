// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

/**
 * Learns of the leases of version 2, whose ends are not in the replicated state. The state machine
 * calls it on the thread that applies commands, so no method may block or throw. The pause
 * {@link Owners#NEXT_STEP} also arrives as a lease, although it has no claim.
 */
public interface LeaseObserver {
  /** Gets the setting of the server, before any lease. */
  default void onStart(double maxClockDrift) {}

  /**
   * Notes that a lease lasts for at least this time from now, and that its claim has a new stamp.
   */
  default void onRenewed(ClaimId id, long stamp, long millis) {}

  /** Works like {@link #onRenewed} for a registration, whose lease no outage may end. */
  default void onRegistrationRenewed(ClaimId id, long stamp, long millis) {
    onRenewed(id, stamp, millis);
  }

  /** Notes that a lease lasts for at most this time from now. */
  default void onShortened(ClaimId id, long millis) {}

  /** Forgets a lease. The claim may get another one. */
  default void onEnded(ClaimId id) {}

  /** Forgets all leases, because a snapshot replaces the state. */
  default void onCleared() {}

  /** Returns the rest of a lease as this server counts it. Only questions may depend on it. */
  default long millisLeft(ClaimId id) {
    return Long.MAX_VALUE;
  }
}
