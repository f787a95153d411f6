// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A holder or a waiter of a lock, or the tombstone of a request that was cancelled before it came.
 *
 * @param lock the lock, or null for a tombstone
 * @param arrival number that orders the queue, unique in the group
 * @param fence token of a holder, otherwise 0
 * @param deadline entry time in milliseconds at which the claim ends, or 0 if it has a counted
 *     lease
 * @param lease the lease of version 2, which only a {@link Command.Expire} ends, or null
 */
record Claim(
    ClaimId id,
    @Nullable LockName lock,
    String label,
    long arrival,
    long fence,
    long deadline,
    @Nullable CountedLease lease)
    implements Table.Row {

  /** Who may renew and release a claim. The position is the stored form. */
  enum Kind {
    /** The process that has asked for it. */
    OWNED,
    /** Anybody who knows its name and token. */
    HANDLE,
    /** Only an operator. It was a handle, and its release takes effect when its lease ends. */
    RELEASED
  }

  /**
   * A lease that the servers count on their monotonic clocks.
   *
   * @param stamp number that rises with each renewal, and so voids the expiries in flight
   * @param millis time that the lease has left at most, for a server that restores a snapshot
   */
  record CountedLease(Kind kind, long stamp, long millis) {}

  private static final List<Kind> KINDS = List.of(Kind.values());

  /** Reads a row. A counted lease follows a deadline of 0, which no claim of version 1 has. */
  static Claim read(Decoder in) {
    ClaimId id = ClaimId.read(in);
    LockName lock = in.flag() ? LockName.read(in) : null;
    String label = in.text();
    long arrival = in.number();
    long fence = in.number();
    long deadline = in.number();
    CountedLease lease =
        deadline == 0 ? new CountedLease(in.oneOf(KINDS), in.number(), in.number()) : null;
    return new Claim(id, lock, label, arrival, fence, deadline, lease);
  }

  Kind kind() {
    return lease == null ? Kind.OWNED : lease.kind;
  }

  long stamp() {
    return lease == null ? 0 : lease.stamp;
  }

  Claim withFence(long granted) {
    return new Claim(id, lock, label, arrival, granted, deadline, lease);
  }

  Claim withDeadline(long renewed) {
    return new Claim(id, lock, label, arrival, fence, renewed, null);
  }

  Claim withLease(Kind kind, long stamp, long millis) {
    return new Claim(id, lock, label, arrival, fence, 0, new CountedLease(kind, stamp, millis));
  }

  @Override
  public Encoder write(Encoder out) {
    id.write(out).flag(lock != null);
    if (lock != null) {
      lock.write(out);
    }
    out.text(label).number(arrival).number(fence).number(deadline);
    return lease == null
        ? out
        : out.number(KINDS.indexOf(lease.kind)).number(lease.stamp).number(lease.millis);
  }

  @Override
  public long hash() {
    long name =
        lock == null ? 0 : Hashes.of(lock.isElection() ? 1 : 0, lock.name().hashCode());
    long hash =
        Hashes.of(id.owner(), id.number(), name, label.hashCode(), arrival, fence, deadline);
    return lease == null
        ? hash
        : Hashes.of(hash, KINDS.indexOf(lease.kind), lease.stamp, lease.millis);
  }
}
