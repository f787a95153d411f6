// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import java.time.Duration;
import java.util.Optional;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/** The recipe for ShedLock in the manual. */
record QuorateLockProvider(Structures structures) implements ExtensibleLockProvider {
  @Override
  public Optional<SimpleLock> lock(LockConfiguration config) {
    LeasedLock lock = structures.leasedLock(config.getName()).withLease(config.getLockAtMostFor());
    return lock.tryAcquire().filter(LockHandle::isHeld).map(handle -> held(config, handle));
  }

  private static SimpleLock held(LockConfiguration config, LockHandle handle) {
    return new AbstractSimpleLock(config) {
      @Override
      protected void doUnlock() {
        Duration left = Duration.between(ClockProvider.now(), config.getLockAtLeastUntil());
        handle.releaseAfter(left.isNegative() ? Duration.ZERO : left);
      }

      @Override
      protected Optional<SimpleLock> doExtend(LockConfiguration next) {
        return Optional.of(held(next, handle)).filter(_ -> handle.renew(next.getLockAtMostFor()));
      }
    };
  }
}
