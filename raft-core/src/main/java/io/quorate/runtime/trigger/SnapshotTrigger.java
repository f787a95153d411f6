// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.trigger;

import io.quorate.SnapshotPolicy;
import io.quorate.model.NodeId;
import io.quorate.runtime.worker.Durations;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides when the next snapshot is due. It counts from the last one, also across restarts. */
public final class SnapshotTrigger {
  /** Pause after a failed attempt. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * The work of earlier processes since the last snapshot.
   *
   * @param entries number of entries after the snapshot that the state contains at the start
   * @param bytes weight of these entries
   * @param replayed number of further entries that were applied before, and are applied again
   * @param age time in nanoseconds since the snapshot, or since the first entry if there is none
   */
  public record Backlog(long entries, long bytes, long replayed, long age) {}

  private final SnapshotPolicy policy;

  /** Replaces the limits of entries and bytes if the policy is adaptive. */
  private final @Nullable AdaptiveSchedule schedule;

  /**
   * Factor for the limits of the policy. If others take the snapshots for all, it is 1 more than
   * the number of servers that come before this one. So this server takes a snapshot only if all of
   * them are late.
   */
  private final int factor;

  // Applied entries and their bytes since the last snapshot, and the time of that snapshot.
  private long entries;
  private long bytes;
  private long takenAt;

  // The same values at the beginning of the current attempt.
  private long begunEntries;
  private long begunBytes;
  private long begunAt;

  private long retryAt;

  /** The node reports that its snapshots fail. Only a successful one ends that report. */
  private boolean isFailing;

  /** Entries to apply until the state is as new as before the start. */
  private long replayed;

  public SnapshotTrigger(
      SnapshotPolicy policy, NodeId self, AdaptiveSchedule.Facts facts, Backlog backlog, long now) {
    this.schedule = policy.isAdaptive() ? new AdaptiveSchedule(policy, facts) : null;
    this.policy = policy;
    int position = policy.designated().indexOf(self);
    this.factor = 1 + (position < 0 ? policy.designated().size() : position);
    this.entries = backlog.entries;
    this.bytes = backlog.bytes;
    this.replayed = backlog.replayed;
    this.takenAt = now - backlog.age;
  }

  public void onApplied(int applied, long weight) {
    entries += applied;
    bytes += weight;
    replayed -= applied;
  }

  /** Returns whether a snapshot is due for the state at this index. */
  public boolean isDue(long index, long now) {
    return now - retryAt >= 0 && (isFailing || isLimitReached(index, now));
  }

  /** Returns whether the state at this index has reached a limit of the policy. */
  public boolean isLimitReached(long index, long now) {
    return isLogLong(index) || isTimeUp(now);
  }

  private boolean isTimeUp(long now) {
    return countsTime() && entries > 0 && now - nextByTime() >= 0;
  }

  /** Returns the bytes beyond the interval, or -1 if the policy lets no due snapshot wait. */
  public long overdueBytes(long now) {
    return schedule == null || isFailing || isTimeUp(now) ? -1 : schedule.overdue(entries, bytes);
  }

  private boolean isLogLong(long index) {
    if (schedule != null) {
      return schedule.isDue(index, entries, bytes);
    }
    return (policy.everyEntries() > 0 && entries >= factor * policy.everyEntries())
        || (policy.everyBytes() > 0 && bytes >= factor * policy.everyBytes());
  }

  /**
   * Returns whether the log has grown to four intervals. An adaptive interval is up to ten times
   * the limits while the disk has ample space. The size of the log always has a limit.
   */
  public boolean isFarOverdue() {
    long maxBytes =
        policy.everyBytes() > 0 ? policy.everyBytes() : SnapshotPolicy.DEFAULT.everyBytes();
    if (schedule != null) {
      return schedule.progress(entries, bytes) >= 4
          || (policy.everyBytes() == 0 && bytes / 4 >= maxBytes);
    }
    return bytes / 4 >= maxBytes
        || (policy.everyEntries() > 0 && entries / 4 >= policy.everyEntries());
  }

  /** A snapshot in the middle of the replay would leave most of the log for another period. */
  private boolean countsTime() {
    return !policy.every().isZero() && replayed <= 0;
  }

  /**
   * Returns the time at which a snapshot will be due if nothing more is applied, or Long.MAX_VALUE
   * if none will be.
   */
  public long deadline(long index) {
    if (entries == 0 && !isFailing) {
      return Long.MAX_VALUE;
    }
    long byTime = countsTime() ? nextByTime() : Long.MAX_VALUE;
    return isDue(index, retryAt) ? retryAt : Math.max(byTime, retryAt);
  }

  private long nextByTime() {
    return takenAt + factor * Durations.nanos(policy.every());
  }

  /** Notes that an attempt begins. */
  public void onBegun(long now) {
    begunEntries = entries;
    begunBytes = bytes;
    begunAt = now;
  }

  /** Notes that the attempt has succeeded. */
  public void onTaken() {
    entries -= begunEntries;
    bytes -= begunBytes;
    takenAt = begunAt;
    beginInterval();
  }

  /**
   * Notes that another server has sent a snapshot.
   *
   * @param later number of applied entries that the snapshot does not contain
   */
  public void onReceived(long later, long now) {
    bytes = later >= entries ? bytes : (long) (bytes * ((double) later / entries));
    entries = later;
    takenAt = now;
    replayed = 0;
    // An attempt that is under way has captured an older state.
    begunEntries = 0;
    begunBytes = 0;
    begunAt = now;
    beginInterval();
  }

  private void beginInterval() {
    if (schedule != null) {
      schedule.onSnapshot();
    }
  }

  /** Notes that the attempt has failed. */
  public void onFailed(long now) {
    postpone(now + RETRY_NANOS);
  }

  /** Notes whether snapshots fail. Then one is due after each pause, even in a quiet group. */
  public void setFailing(boolean value) {
    isFailing = value;
  }

  /** Lets no snapshot be due before this time. */
  public void postpone(long until) {
    retryAt = until;
  }
}
