// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.ReadRequest;

/** A linearizable read and its outcome. */
public final class TrackedRead implements ReadRequest {
  /** Outcome of a read. */
  public enum Outcome {
    /** The client has no answer yet. */
    PENDING,
    /** The node cannot answer the read. */
    FAILED,
    /** The state machine has applied all entries that the read must see. */
    READY
  }

  private final boolean lease;
  private Outcome outcome = Outcome.PENDING;
  private long index = -1;
  private long validUntil;

  /**
   * Creates a read.
   *
   * @param lease whether the read may rely on the leader's lease
   */
  public TrackedRead(boolean lease) {
    this.lease = lease;
  }

  @Override
  public boolean lease() {
    return lease;
  }

  public Outcome outcome() {
    return outcome;
  }

  /**
   * Returns the index that must be applied before the read is answered, or -1 if it is not known.
   */
  public long index() {
    return index;
  }

  /** Sets the read index. It is valid until the given time on the node's clock. */
  void confirm(long readIndex, long until) {
    index = readIndex;
    validUntil = until;
  }

  /** Returns whether a state machine with this applied index may answer the read now. */
  boolean isReady(long appliedIndex, long now) {
    return index >= 0 && index <= appliedIndex && now < validUntil;
  }

  /**
   * Returns whether the read index has expired, and forgets it if so. The node must then request it
   * again.
   */
  boolean expires(long now) {
    boolean expired = index >= 0 && now >= validUntil;
    index = expired ? -1 : index;
    return expired;
  }

  void end(Outcome result) {
    outcome = result;
  }
}
