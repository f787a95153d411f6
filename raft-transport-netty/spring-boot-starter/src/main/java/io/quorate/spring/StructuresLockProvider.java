// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.RaftException;
import io.quorate.structures.LeasedLock;
import io.quorate.structures.LockHandle;
import io.quorate.structures.Structures;
import java.time.Duration;
import java.util.Optional;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ShedLock's locks as the {@link LeasedLock}s with the same names. The lease is
 * {@code lockAtMostFor}, and nothing renews it, so a lock outlasts its process and an outage, like
 * a row in ShedLock's table.
 */
final class StructuresLockProvider implements ExtensibleLockProvider {
  private static final Logger LOG = LoggerFactory.getLogger(StructuresLockProvider.class);
  private static final Duration SHORTEST_LEASE = Duration.ofMillis(1);

  /** A shorter lease is often over before its grant arrives, and ShedLock still expects a lock. */
  private static final Duration SHORTEST_CHECKED_LEASE = Duration.ofMillis(100);

  private final Structures structures;

  StructuresLockProvider(Structures structures) {
    this.structures = structures;
  }

  @Override
  public Optional<SimpleLock> lock(LockConfiguration config) {
    return lockOf(config).tryAcquire().flatMap(handle -> accept(config, handle));
  }

  /**
   * Counts both times from the grant. After an outage, the instances that have waited for the same
   * run get their answers one after another, and {@code lockAtLeastFor} must still keep the later
   * ones out.
   */
  private Optional<SimpleLock> accept(LockConfiguration asked, LockHandle handle) {
    if (asked.getLockAtMostFor().compareTo(SHORTEST_CHECKED_LEASE) >= 0 && !handle.isHeld()) {
      var _ = handle.releaseAsync();
      return Optional.empty();
    }
    LockConfiguration granted = new LockConfiguration(
        ClockProvider.now(), asked.getName(), asked.getLockAtMostFor(), asked.getLockAtLeastFor());
    return Optional.of(new Held(granted, handle));
  }

  private LeasedLock lockOf(LockConfiguration config) {
    Duration lease = config.getLockAtMostFor();
    return structures
        .leasedLock(config.getName())
        .withLease(lease.compareTo(SHORTEST_LEASE) < 0 ? SHORTEST_LEASE : lease);
  }

  private final class Held extends AbstractSimpleLock {
    private final LockHandle handle;

    Held(LockConfiguration config, LockHandle handle) {
      super(config);
      this.handle = handle;
    }

    @Override
    protected void doUnlock() {
      Duration left =
          Duration.between(ClockProvider.now(), lockConfiguration.getLockAtLeastUntil());
      try {
        var _ = handle.releaseAfter(left.isNegative() ? Duration.ZERO : left);
      } catch (RaftException e) { // The method has run, and its caller must get its outcome.
        LOG.warn(
            "{} may stay locked for lockAtMostFor, because its release has failed: {}",
            handle,
            e.toString());
      }
    }

    /**
     * Renews by the token, because the handle gives up before the whole lease has passed. The
     * cluster alone would renew an overdue lock whose expiry it has not yet committed.
     */
    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration next) {
      boolean isOver = ClockProvider.now().isAfter(lockConfiguration.getLockAtMostUntil());
      try {
        return !isOver && lockOf(next).renew(handle.getFence())
            ? Optional.of(new Held(next, handle))
            : Optional.empty();
      } catch (RaftException e) { // KeepAliveLockProvider gives up without a word.
        LOG.warn(
            "{} may end while its job runs, because its extension has failed: {}",
            handle,
            e.toString());
        throw e;
      }
    }
  }
}
