// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.SnapshotPolicy;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Input;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * The way out for members that wait for a first snapshot which they cannot get. The applier counts
 * failed copies with one instance, and the sender counts failed transfers with another.
 */
public final class FirstSnapshots {
  private static final SafeLogger LOG = SafeLogger.limited(FirstSnapshots.class);

  /** The attempts must end well within the ten election timeouts that a membership change waits. */
  private static final int MAX_ATTEMPTS = 5;

  private record Failed(long term, int count, long at) {}

  private final CoreHandle coreHandle;
  private final long pauseNanos;

  /** Gives the last entry that log compaction would remove after a snapshot of an index. */
  private final LongUnaryOperator lastReplaced;

  private final Map<NodeId, Failed> failures = new HashMap<>();

  public FirstSnapshots(
      CoreHandle coreHandle, long electionTimeoutNanos, LongUnaryOperator lastReplaced) {
    this.lastReplaced = lastReplaced;
    this.coreHandle = coreHandle;
    this.pauseNanos = electionTimeoutNanos;
  }

  /** Warns if a policy keeps the whole log, and has not chosen how new members begin. */
  public static void warnOfLostHistory(SnapshotPolicy policy, GroupId group) {
    if (needsChoice(policy)) {
      LOG.warn(
          "{} keeps its whole log, but a new member begins with a snapshot, so replacing all servers"
              + " deletes the history of the change feed. If every row of the database comes from a"
              + " command, set snapshots.joinBySnapshot to false. Otherwise set it to true, which"
              + " ends this warning; see docs/use/change-feed.md",
          group);
    }
  }

  static boolean needsChoice(SnapshotPolicy policy) {
    return keepsWholeLog(policy) && policy.joinBySnapshot().isEmpty();
  }

  /** Returns whether a policy never compacts the log by itself. */
  public static boolean keepsWholeLog(SnapshotPolicy policy) {
    boolean isOnDemand =
        policy.everyEntries() == 0 && policy.everyBytes() == 0 && policy.every().isZero();
    return isOnDemand || policy.trailingEntries() >= Integer.MAX_VALUE;
  }

  /** Returns the time between two attempts. Failures within that time count as one. */
  public long pauseNanos() {
    return pauseNanos;
  }

  /** Returns the followers with empty logs to which this leader may still send all entries. */
  public List<NodeId> waiting() {
    return waitingIn(coreHandle.status());
  }

  private List<NodeId> waitingIn(CoreStatus status) {
    // Entries that stay only for the change feed must not cost a member its rows.
    if (status.base().index() > 0 || lastReplaced.applyAsLong(status.snapshot().index()) > 0) {
      return List.of();
    }
    return status.progress().stream()
        .filter(follower -> follower.nextIndex() == 1)
        .map(follower -> follower.id())
        .toList();
  }

  /** Counts a failed attempt if this follower waits, and waives its snapshot after the last one. */
  public void onFailed(NodeId follower, String reason, long now) {
    CoreStatus status = coreHandle.status();
    failures
        .keySet()
        .retainAll(status.progress().stream().map(each -> each.id()).toList());
    failures.values().removeIf(failed -> failed.term != status.term());
    Failed last = failures.get(follower);
    boolean answers = status.progress().stream()
        .anyMatch(each -> each.id().equals(follower) && each.heardAt() > now - pauseNanos);
    if (!answers
        || !waitingIn(status).contains(follower)
        || (last != null && now - last.at < pauseNanos)) {
      return;
    }
    int count = last == null ? 1 : last.count + 1;
    if (count < MAX_ATTEMPTS) {
      failures.put(follower, new Failed(status.term(), count, now));
    } else {
      waive(follower, count + " attempts have failed (" + reason + ")");
    }
  }

  public void onSucceeded(NodeId follower) {
    failures.remove(follower);
  }

  /** Forgets the failures of all followers, because one copy serves them all. */
  public void onCopied() {
    failures.clear();
  }

  /** Lets a waiting follower begin with the first entry, and warns. */
  public void waive(NodeId follower, String reason) {
    failures.remove(follower);
    LOG.warn(
        "{} joins {} without a snapshot, because {}. It replays the whole log, and lacks all data"
            + " that a database had before the first command; see docs/use/databases.md",
        follower,
        coreHandle.id(),
        reason);
    coreHandle.tell(new Input.SnapshotWaived(follower));
  }
}
