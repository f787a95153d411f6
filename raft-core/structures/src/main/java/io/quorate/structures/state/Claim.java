// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import org.jspecify.annotations.Nullable;

/**
 * A holder or a waiter of a lock, or the tombstone of a request that was cancelled before it came.
 *
 * @param lock the lock, or null for a tombstone
 * @param arrival number that orders the queue, unique in the group
 * @param fence token of a holder, otherwise 0
 * @param deadline entry time in milliseconds at which the claim ends
 */
record Claim(
    ClaimId id, @Nullable LockName lock, String label, long arrival, long fence, long deadline)
    implements Table.Row {

  static Claim read(Decoder in) {
    return new Claim(
        ClaimId.read(in),
        in.flag() ? LockName.read(in) : null,
        in.text(),
        in.number(),
        in.number(),
        in.number());
  }

  Claim withFence(long granted) {
    return new Claim(id, lock, label, arrival, granted, deadline);
  }

  Claim withDeadline(long renewed) {
    return new Claim(id, lock, label, arrival, fence, renewed);
  }

  @Override
  public Encoder write(Encoder out) {
    id.write(out).flag(lock != null);
    if (lock != null) {
      lock.write(out);
    }
    return out.text(label).number(arrival).number(fence).number(deadline);
  }

  @Override
  public long hash() {
    long name =
        lock == null ? 0 : Hashes.of(lock.isElection() ? 1 : 0, lock.name().hashCode());
    return Hashes.of(id.owner(), id.number(), name, label.hashCode(), arrival, fence, deadline);
  }
}
