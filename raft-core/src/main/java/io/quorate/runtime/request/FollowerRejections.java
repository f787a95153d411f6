// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Backlog;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.HealthFacts;
import io.quorate.core.api.Refusal;
import io.quorate.model.NodeId;
import io.quorate.text.FailureReason;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reasons for which a follower will not apply an entry. Its requests get their results from its
 * own state machine. So it refuses them while they have had no effect, and the caller can use
 * another server. Otherwise the cluster would apply a command, and the caller would never learn
 * that.
 */
public final class FollowerRejections {
  /** Time after which the wait for the outcome of a failed command is no longer a short one. */
  private static final long FAILURE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private FollowerRejections() {}

  /** Returns the refusal of a request because of a backlog. */
  public static OverloadedException refusal(NodeId server, Backlog backlog) {
    OverloadedException refusal = new OverloadedException(describe(server, backlog));
    return backlog.isLagging() ? RaftException.withReason(FailureReason.LAGGING, refusal) : refusal;
  }

  /** Returns the failure for {@link Refusal#STALLED}. */
  static OverloadedException ofStall(CoreStatus status) {
    return ofOwnFault(
        status,
        new OverloadedException("the state machine of " + status.self() + " makes no progress"));
  }

  /**
   * Returns the failure for {@link Refusal#DISK_FULL}, which is a follower's own or the leader's.
   */
  static OverloadedException ofFullDisks(CoreStatus status) {
    return ofOwnFault(status, new OverloadedException(describeFullDisks(status)));
  }

  /**
   * Marks a refusal for a fault of this server, so that a client uses another one. That would not
   * help if this server leads, because the others pass their requests to it.
   */
  public static OverloadedException ofOwnFault(CoreStatus status, OverloadedException refusal) {
    return status.self().equals(status.leader())
        ? refusal
        : RaftException.withReason(FailureReason.LAGGING, refusal);
  }

  /** Returns why this server will not answer a read that needs this index, or null if it may. */
  public static @Nullable Refusal toRead(long index, RaftCore core, long now) {
    // Most reads need not wait, and must not pay for the status.
    return index <= core.lastApplied()
        ? null
        : toApply(index, core.status(), core::healthFacts, now);
  }

  /**
   * Returns the reason for {@link Refusal#DISK_FULL} in words. A server reports a log whose files
   * are gone as a full disk, so the text names both causes.
   */
  public static String describeFullDisks(CoreStatus status) {
    return "the disks of " + status.fullDisks()
        + " are full, or log files there are gone (quorate status says which)";
  }

  /** Returns the reason for a refusal because of a backlog, in words. */
  public static String describe(NodeId server, Backlog backlog) {
    String reason = backlog.isRestoring()
        ? server + " is restoring a snapshot"
        : "the state machine of " + server + " needs about "
            + TimeUnit.NANOSECONDS.toMillis(backlog.waitNanos()) + " ms for its backlog of "
            + backlog.entries() + " entries";
    return backlog.isLagging() ? reason + ", and other servers are well ahead" : reason;
  }

  /** Returns why this server will not apply the entry at this index, or null if it may. */
  public static @Nullable Refusal toApply(
      long index, CoreStatus status, Supplier<HealthFacts> healthFacts, long now) {
    if (status.self().equals(status.leader())) {
      return null;
    } else if (status.removed() && index > status.commitIndex()) {
      return Refusal.NOT_LEADER;
    } else if (status.diskFull() && index > status.last().index()) {
      return Refusal.DISK_FULL;
    } else if (status.stalledIndex() == 0) {
      return null;
    }
    long failedSince = healthFacts.get().failedSince();
    boolean hangs = failedSince == Long.MAX_VALUE;
    return hangs || now - failedSince >= FAILURE_NANOS ? Refusal.STALLED : null;
  }
}
