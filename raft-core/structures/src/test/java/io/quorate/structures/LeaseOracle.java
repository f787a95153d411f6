// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Result;
import io.quorate.testing.simulation.world.ResidentHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Compares what the processes of a simulation believe with the true time. */
final class LeaseOracle {
  /** Right clocks differ by up to half a second. */
  static final long MARGIN_NANOS = Duration.ofMillis(600).toNanos();

  /** Largest share by which the monotonic clock of a server runs fast. */
  static final double DRIFT = 0.1;

  private static final long MILLI = 1_000_000;

  final Duration lease;
  final OutageOracle outages;

  private record Holder(SimulatedSession process, LockName lock, BooleanSupplier counts) {}

  /** A grant, with the key of its claim: its id, or the token of a handle. */
  private record Grant(LockName lock, long fence, Object key) {}

  /** The true time of a confirmed request or renewal, and the end of its lease. */
  private record Promise(long sentAt, long endsAt) {}

  private final ResidentHost<?, ?, ?> host;
  private final List<Holder> holders = new ArrayList<>();
  private final List<Grant> grants = new ArrayList<>();
  private final Map<Object, Promise> promises = new HashMap<>();

  /** The true time from which a claim may end, because somebody has sent its release. */
  private final Map<Object, Long> releasedAt = new HashMap<>();

  private long version2At = Long.MAX_VALUE / 2;

  LeaseOracle(ResidentHost<?, ?, ?> host, Duration lease) {
    this.host = host;
    this.lease = lease;
    this.outages = new OutageOracle(host, this);
  }

  /** Notes that a server has applied a command of version 2, as it will all that are sent later. */
  void onVersion2() {
    version2At = Math.min(version2At, host.now());
  }

  boolean hadVersion2At(long time) {
    return time > version2At;
  }

  void sent(Command command) {
    if (command instanceof Command.Release release) {
      releasedAt.putIfAbsent(release.id(), host.now());
    } else if (command instanceof Command.Cancel cancel) {
      cancel
          .numbers()
          .forEach(n -> releasedAt.putIfAbsent(new ClaimId(cancel.owner(), n), host.now()));
    } else if (command instanceof Command.ReleaseHandle release) {
      releasedAt.merge(release.fence(), host.now() + release.delayMillis() * MILLI, Math::min);
    } else if (command instanceof Command.RevokeHandle revoke) {
      releasedAt.merge(revoke.fence(), host.now(), Math::min);
    }
  }

  void confirmed(Command command, Result result, long sentAt) {
    outages.confirmed(command, sentAt);
    if (command instanceof Command.Acquire acquire) {
      promise(acquire.id(), sentAt, acquire.leaseMillis());
    } else if (command instanceof Command.Renew renew) {
      renew.claims().stream()
          .filter(claim -> !result.numbers().contains(claim.number()))
          .forEach(claim ->
              promise(new ClaimId(renew.owner(), claim.number()), sentAt, renew.leaseMillis()));
    } else if (command instanceof Command.Detach detach && result.isYes()) {
      promise(detach.fence(), sentAt, detach.leaseMillis());
    } else if (command instanceof Command.RenewHandle renew && result.isYes()) {
      promise(renew.fence(), sentAt, renew.leaseMillis());
    } else if (command instanceof Command.RevokeHandle && result.isYes()) {
      host.count("handle revoked");
    } else if (command instanceof Command.RenewHandles renew && result.isYes()) {
      host.count("handles renewed together");
      renew.claims().stream()
          .filter(claim -> !result.numbers().contains(claim.number()))
          .forEach(claim -> promise(claim.fence(), sentAt, renew.leaseMillis()));
    }
  }

  /** Checks a new holder. Two holds can only overlap from the beginning of the later one. */
  void holds(SimulatedSession process, LockName lock, BooleanSupplier counts) {
    holders.removeIf(old -> !old.process.process.isAlive() || !old.counts.getAsBoolean());
    boolean isMonotonic = host.now() - lease.toNanos() > version2At;
    if (counts.getAsBoolean() && (isTimeReliable() || (isMonotonic && !host.hasUndoneCommands()))) {
      host.count(isTimeReliable() ? "holder checked" : "holder checked beside wrong clocks");
      for (Holder other : holders) {
        if (other.lock.equals(lock)) {
          fail("two holders: " + other.process + " and " + process + " count " + lock + " as held");
        }
      }
    }
    holders.add(new Holder(process, lock, counts));
  }

  /** Returns whether somebody has sent the release of a claim or a handle, which ends its hold. */
  boolean isReleased(Object key) {
    return releasedAt.containsKey(key);
  }

  /** Checks that each earlier holder has given the lock up, or has had its whole lease. */
  void granted(LockName lock, long fence, Object key) {
    Predicate<Grant> isEarlier = old -> old.lock.equals(lock) && old.fence < fence;
    for (Grant old : grants.stream().filter(isEarlier).toList()) {
      Promise promise = promises.get(old.key);
      long endsAt = Math.min(promise.endsAt, releasedAt.getOrDefault(old.key, Long.MAX_VALUE));
      if (promise.sentAt <= version2At && old.key instanceof ClaimId) {
        requireOver("the lease of " + old, endsAt);
      } else if (!host.hasUndoneCommands()) {
        host.count(endsAt == promise.endsAt ? "lease of version 2 checked" : "release checked");
        requireOver("the lease of " + old, endsAt, (long) (DRIFT * (endsAt - promise.sentAt)));
      }
    }
    grants.removeIf(isEarlier);
    grants.add(new Grant(lock, fence, key));
  }

  /** Checks something that has expired by the time of entries. */
  void requireOver(String what, long endsAt) {
    if (isTimeReliable()) {
      host.count("timer checked");
      requireOver(what, endsAt, MARGIN_NANOS);
    }
  }

  private void requireOver(String what, long endsAt, long margin) {
    long early = endsAt - host.now();
    if (early > margin) {
      fail("early expiry: " + what + " has ended " + early / MILLI + " ms too soon");
    }
  }

  private boolean isTimeReliable() {
    return host.largestGainMillis() * MILLI < MARGIN_NANOS && !host.hasUndoneCommands();
  }

  private void promise(Object key, long sentAt, long millis) {
    promises.merge(
        key,
        new Promise(sentAt, sentAt + millis * MILLI),
        (old, next) -> old.endsAt > next.endsAt ? old : next);
  }

  /** Checks a promise about the state, which an operator who undoes commands can break. */
  void require(boolean holds, String promise) {
    if (!host.hasUndoneCommands()) {
      host.count(promise);
      if (!holds) {
        fail("broken promise: " + promise);
      }
    }
  }

  /** Ends the run. An exception on this stack could vanish in a future. */
  void fail(String what) {
    host.after(0, () -> {
      throw new AssertionError(what);
    });
  }
}
