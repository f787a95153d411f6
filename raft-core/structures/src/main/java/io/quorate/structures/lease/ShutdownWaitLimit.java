// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.lease;

import io.quorate.structures.request.Scope;
import io.quorate.structures.state.LockName;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The limit on waits for locks in a process that lets its tasks finish before it closes the
 * structures. The wait of a standby would outlast them all, but a task that only waits for its turn
 * must go on. So a wait ends when this process has not been granted that lock for some time.
 */
public final class ShutdownWaitLimit {
  /** Time for which this process waits for a lock that somebody else holds. */
  public static final Duration FOR_A_HOLDER = Duration.ofSeconds(2);

  /** Time for which it waits for a cluster that does not answer, as during an election. */
  public static final Duration FOR_THE_CLUSTER = Shutdown.GRACE;

  private static final Duration POLL = Duration.ofMillis(50);

  /** Waits for one lock that follow each other without a grant, as those of a loop do. */
  private record Streak(long since, long seenAt) {}

  private final Scope scope;
  private final LeaseKeeper keeper;
  private final HandleKeeper handles;
  private final Thread closer;
  private final Predicate<Acquisition.Wish> isLimited;
  private final Map<LockName, Streak> streaks = new ConcurrentHashMap<>();

  /** The locks of the closing thread count as somebody else's, because it cannot release them. */
  public ShutdownWaitLimit(
      Scope scope,
      LeaseKeeper keeper,
      HandleKeeper handles,
      Thread closer,
      Predicate<Acquisition.Wish> isLimited) {
    this.scope = scope;
    this.keeper = keeper;
    this.handles = handles;
    this.closer = closer;
    this.isLimited = isLimited;
  }

  public void noteGrant(LockName lock) {
    streaks.remove(lock);
  }

  /** Ends the waits that are beyond the limit, from now until the session closes. */
  public void enforce() {
    if (scope.isClosing()) {
      return;
    }
    long now = scope.scheduler().nanos();
    streaks.values().removeIf(streak -> now - streak.seenAt > FOR_A_HOLDER.toNanos());
    Holders holders = findHolders();
    for (Scope.Activity activity : scope.activities()) {
      if (activity instanceof Acquisition wait && isOverdue(wait, holders, now)) {
        wait.end();
      }
    }
    scope.scheduler().schedule(this::enforce, POLL.toNanos());
  }

  /** The locks that this process is going to release, and the threads that hold them. */
  private record Holders(Set<LockName> locks, Set<Thread> threads) {}

  private Holders findHolders() {
    Holders holders = new Holders(new HashSet<>(handles.heldLocks()), new HashSet<>());
    for (Lease lease : keeper.inUse()) {
      // A leader of an election resigns only when the structures close.
      if (lease.thread != null && !lease.thread.equals(closer)) {
        holders.locks.add(lease.lock);
        holders.threads.add(lease.thread);
      }
    }
    return holders;
  }

  private boolean isOverdue(Acquisition wait, Holders holders, long now) {
    Acquisition.Wish wish = wait.wish();
    if (!isLimited.test(wish)
        || holders.locks.contains(wish.lock())
        || holders.threads.contains(wish.thread())) {
      return false;
    }
    Streak streak = streaks.merge(
        wish.lock(), new Streak(now, now), (first, next) -> new Streak(first.since, now));
    return now - streak.since >= (wait.isQueued() ? FOR_A_HOLDER : FOR_THE_CLUSTER).toNanos();
  }
}
