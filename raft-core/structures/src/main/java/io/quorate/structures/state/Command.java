// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.model.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change of the state. The constructors refuse malformed commands, also for the codec. */
public sealed interface Command {
  /** The token of a write that depends on no lock. */
  long NO_FENCE = 0;

  /** Returns the first version of the group that knows this command. */
  default int version() {
    return 1;
  }

  /**
   * Asks for a lock. The result is YES with the token, QUEUED, or NO.
   *
   * @param waits whether the claim joins the queue if the lock is held
   * @param label the id of a candidate, or what others learn about a holder, or empty
   */
  record Acquire(ClaimId id, LockName lock, long leaseMillis, boolean waits, String label)
      implements Command {
    public Acquire {
      Bounds.lease(leaseMillis);
      if (!label.isEmpty()) {
        Bounds.name(label);
      }
    }
  }

  /** Ends a claim whose {@link Acquire} was applied. The result is NO if it has ended before. */
  record Release(ClaimId id) implements Command {}

  /** Ends claims, also those whose {@link Acquire} is applied after this command. */
  record Cancel(long owner, List<Long> numbers) implements Command {
    public Cancel {
      Bounds.range("the number of claims", numbers.size(), 1, Bounds.MAX_BATCH);
      numbers = List.copyOf(numbers);
    }
  }

  /** Extends the leases of claims. The result lists the numbers of those that have ended. */
  record Renew(long owner, long leaseMillis, List<Renewal> claims) implements Command {
    public Renew {
      Bounds.lease(leaseMillis);
      Bounds.range("the number of claims", claims.size(), 1, Bounds.MAX_BATCH);
      claims = List.copyOf(claims);
    }
  }

  /**
   * One claim in a {@link Renew}.
   *
   * @param fence the token that the owner believes to have, or {@link #NO_FENCE} while it waits. A
   *     forced configuration can lose the grant and keep the claim.
   */
  record Renewal(long number, long fence) {}

  /** A command that is refused unless its token is {@link #NO_FENCE} or that of a holder. */
  sealed interface Fenced extends Command {
    long fence();
  }

  /** A change of one map. */
  sealed interface MapWrite extends Fenced {}

  /** Adds to a counter. The result has the previous value. */
  record Add(String counter, long delta, long fence) implements Fenced {
    public Add {
      Bounds.name(counter);
    }
  }

  /** Sets a counter, if it has the expected value or none is given. The result has the previous. */
  record Assign(String counter, @Nullable Long expected, long value, long fence) implements Fenced {
    public Assign {
      Bounds.name(counter);
    }
  }

  /**
   * Writes or removes an entry of a map. The result is NO if the condition does not hold.
   *
   * @param value the new value, or null to remove the entry
   * @param ttlMillis time after which the entry expires, or 0
   * @param returnsPrevious whether the result has the previous value
   */
  record Write(
      MapKey key,
      Condition condition,
      @Nullable Bytes value,
      long ttlMillis,
      boolean returnsPrevious,
      long fence)
      implements MapWrite {
    public Write {
      Bounds.range(
          "the size of a value", value == null ? 0 : value.size(), 0, Bounds.MAX_VALUE_BYTES);
      Bounds.range("the time to live in milliseconds", ttlMillis, 0, Bounds.MAX_TTL.toMillis());
    }
  }

  /** Replaces the limits of the group. What exceeds the new limits stays, but cannot grow. */
  record SetLimits(Limits limits) implements Command {}

  /** A command that has no effect in a group of version 1. */
  sealed interface OfVersion2 extends Command {
    @Override
    default int version() {
      return 2;
    }
  }

  /** Tells what a server has measured of some leases. It also takes a step for the orphans. */
  record Expire(List<Expiry> claims) implements OfVersion2 {
    public Expire {
      Bounds.range("the number of claims", claims.size(), 1, Bounds.MAX_EXPIRIES);
      claims = List.copyOf(claims);
    }
  }

  /**
   * One claim in an {@link Expire}. It is void if the claim has another stamp.
   *
   * @param millisLeft 0 to end the claim. Otherwise the rest of a long lease, so that a restart of
   *     the servers does not begin the lease anew.
   */
  record Expiry(ClaimId id, long stamp, long millisLeft) {
    public Expiry {
      Bounds.handleMillis("the rest of a lease", millisLeft, 0);
    }
  }

  /**
   * Turns the claim of a holder into a handle with this lease. The result is NO if it has ended.
   */
  record Detach(ClaimId id, long fence, long leaseMillis) implements OfVersion2 {
    public Detach {
      Bounds.handleMillis("the lease", leaseMillis, 1);
    }
  }

  /** Extends the lease of a handle. The result is NO if no handle has this lock and token. */
  record RenewHandle(String lock, long fence, long leaseMillis) implements OfVersion2 {
    public RenewHandle {
      Bounds.name(lock);
      Bounds.handleMillis("the lease", leaseMillis, 1);
    }
  }

  /** Ends a handle, at once or after a delay. The result is that of a {@link RenewHandle}. */
  record ReleaseHandle(String lock, long fence, long delayMillis) implements OfVersion2 {
    public ReleaseHandle {
      Bounds.name(lock);
      Bounds.handleMillis("the delay", delayMillis, 0);
    }
  }

  /** A command that has no effect in a group of version 1 or 2. */
  sealed interface OfVersion3 extends Command {
    @Override
    default int version() {
      return 3;
    }
  }

  /** Extends the leases of handles of one process. The result is that of a {@link Renew}. */
  record RenewHandles(long owner, long leaseMillis, List<Renewal> claims) implements OfVersion3 {
    public RenewHandles {
      Bounds.handleMillis("the lease", leaseMillis, 1);
      Bounds.range("the number of claims", claims.size(), 1, Bounds.MAX_BATCH);
      claims = List.copyOf(claims);
    }
  }

  /**
   * Ends a handle for an operator, even if its release waits for a delay. Otherwise the result is
   * NO.
   */
  record RevokeHandle(String lock, long fence) implements OfVersion3 {
    public RevokeHandle {
      Bounds.name(lock);
    }
  }

  /** Changes several keys of a map, or none. The result is NO unless all conditions hold. */
  record WriteAll(String map, List<Step> steps, long ttlMillis, long fence)
      implements MapWrite, OfVersion3 {
    public WriteAll {
      Bounds.name(map);
      Bounds.range("the number of keys", steps.size(), 0, Bounds.MAX_STEPS);
      Bounds.range(
          "the size of all values",
          steps.stream().mapToLong(Step::bytes).sum(),
          0,
          Bounds.MAX_VALUE_BYTES);
      Bounds.range("the time to live in milliseconds", ttlMillis, 0, Bounds.MAX_TTL.toMillis());
      if (steps.stream().map(Step::key).distinct().count() < steps.size()) {
        throw new IllegalArgumentException("a key occurs twice");
      }
      steps = List.copyOf(steps);
    }
  }

  /**
   * One key in a {@link WriteAll}.
   *
   * @param writes false if the key has only a condition
   * @param value the new value, or null to remove the entry
   */
  record Step(
      String key,
      Condition condition,
      boolean writes,
      @Nullable Bytes value) {
    public Step {
      Bounds.key(key);
    }

    public long bytes() {
      return (long) condition.value().size() + (value == null ? 0 : value.size());
    }
  }

  /**
   * A write whose entries end with the claim of a holder, unless they are written again.
   *
   * @param ownerFence the token of that claim. The result is STALE_FENCE if it has ended.
   */
  record Owned(long ownerFence, MapWrite write) implements Fenced, OfVersion3 {
    @Override
    public long fence() {
      return write.fence();
    }
  }
}
