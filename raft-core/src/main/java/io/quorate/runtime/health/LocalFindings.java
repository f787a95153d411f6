// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.core.api.AwaitedVoters;
import io.quorate.core.api.Backlog;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.FailedCommandOpen;
import io.quorate.core.api.HealthFacts;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.hook.LostEvent;
import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.FindingKind;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The findings of a node about itself. */
final class LocalFindings {
  /** Longest time for which a command may take without being a problem. */
  private static final long APPLY_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A longer wait counts as endless. */
  private static final long ENDLESS_NANOS = TimeUnit.DAYS.toNanos(3_650);

  private static final String MAJORITY_LOST =
      "follow \"The majority is lost\" in docs/operate/recovery.md.";

  private static final String POISON_COMMAND =
      "follow \"A poison command stops a server\" in docs/operate/recovery.md.";

  private final GroupId group;
  private final long leaderTimeoutNanos;
  private final long maxApplyTime;
  private final Function<NodeId, @Nullable Unreachable> whyUnreachable;

  /**
   * Creates the findings of a node.
   *
   * @param leaderTimeoutNanos time in nanoseconds after which a missing leader is a problem
   * @param maxApplyStall time in nanoseconds after which the state machine counts as stuck
   * @param whyUnreachable returns why this server has no connection to another one, or null
   */
  LocalFindings(
      GroupId group,
      long leaderTimeoutNanos,
      long maxApplyStall,
      Function<NodeId, @Nullable Unreachable> whyUnreachable) {
    this.group = group;
    this.leaderTimeoutNanos = leaderTimeoutNanos;
    this.maxApplyTime = Math.min(maxApplyStall, APPLY_NANOS);
    this.whyUnreachable = whyUnreachable;
  }

  /**
   * Returns whether the state machine has made no progress for too long. A command that fails is no
   * problem, because the cluster usually decides at once that it counts as failed.
   */
  boolean isStuck(HealthFacts healthFacts, long now) {
    long since = Math.min(healthFacts.applyingSince(), healthFacts.failedSince());
    return since != Long.MAX_VALUE && now - since >= maxApplyTime;
  }

  /**
   * Returns the most important problem of a running node, or null.
   *
   * @param noMember reason why the server belongs to no cluster, or null
   * @param leaderMissingFor time in nanoseconds for which the node has known no leader
   * @param begunIndex index of the last entry that the state machine has begun
   */
  @Nullable
  Finding find(
      CoreStatus status,
      HealthFacts healthFacts,
      @Nullable String noMember,
      long leaderMissingFor,
      long begunIndex,
      long now) {
    if (status.removed()) {
      return finding(
          FindingKind.REMOVED,
          status,
          status.self() + " has been removed from the cluster.",
          "Add it again, or stop it once no other group has it as a member.");
    } else if (leaderMissingFor >= leaderTimeoutNanos) {
      return noMember == null
          ? noLeader(status, healthFacts, leaderMissingFor)
          : noCluster(status, noMember);
    } else if (isStuck(healthFacts, now)) {
      FailedCommandOpen open = healthFacts.openCommand();
      return open == null ? stuck(status, healthFacts, begunIndex, now) : undecided(status, open);
    }
    return null;
  }

  /** Returns the finding of a node that has stopped, or null if it was closed. */
  @Nullable
  Finding stopped(CoreStatus status, Remedy remedy) {
    String restart = "Restart the process. If it stops again, repair the cause first.";
    String advice = switch (remedy) {
      case NONE -> null;
      case RESTART -> restart;
      case RESTART_OR_SKIP -> restart + " If that is the command, " + POISON_COMMAND;
      case REPAIR -> "A restart alone does not help. Repair the cause first.";
      case SAVE_STATE ->
        "Follow \"A command is undecided\" in docs/operate/recovery.md before you restart it.";
    };
    String problem = nameOf(status.self()) + " has stopped: " + status.stopReason() + ".";
    return advice == null ? null : finding(FindingKind.STOPPED, status, problem, advice);
  }

  private static Finding noCluster(CoreStatus status, String reason) {
    return finding(
        FindingKind.NO_CLUSTER,
        status,
        reason + ". No cluster has it as a member.",
        "Start the group on all its seeds. If their cluster runs already, add " + status.self()
            + " to it, or stop " + status.self() + " if it was replaced. Its log says what is"
            + " missing.");
  }

  private Finding noLeader(CoreStatus status, HealthFacts healthFacts, long missingFor) {
    ClusterConfiguration configuration = status.configuration();
    NodeId self = status.self();
    if (configuration.isEmpty() || status.lostDisk() || isReturning(self, configuration)) {
      return finding(
          FindingKind.NO_LEADER,
          status,
          nameOf(self) + " has lost its data, and no leader sends it the log.",
          "Look at the servers that still have their data. If they have a leader, add " + self
              + " to the cluster again.");
    }
    TreeSet<NodeId> lost = new TreeSet<>(healthFacts.lostDisks());
    configuration.learners().stream()
        .filter(learner -> isReturning(learner, configuration))
        .forEach(lost::add);
    if (!lost.isEmpty() && !Quorum.isReached(configuration, voter -> !lost.contains(voter))) {
      // All servers that still have their data name the same server, so that this appears once.
      return new Finding(
          FindingKind.MAJORITY_LOST.id(),
          lost.first(),
          FindingTexts.names(List.copyOf(lost))
              + (lost.size() == 1 ? " has lost its disk" : " have lost their disks")
              + ", so no majority can elect a leader.",
          "Start a server with its old disk, if there is one. Otherwise " + MAJORITY_LOST);
    }
    List<NodeId> unreachable = status.configuration().voters().stream()
        .filter(voter -> !voter.equals(status.self()) && whyUnreachable.apply(voter) != null)
        .toList();
    String advice;
    if (healthFacts.awaited() != null) {
      advice = "A quorum runs, but " + FindingTexts.waitFor(healthFacts.awaited()) + ".";
    } else if (!unreachable.isEmpty()
        && Quorum.isReached(
            configuration,
            voter -> !lost.contains(voter)
                && (voter.equals(self) || whyUnreachable.apply(voter) == null))) {
      // Only the voter with the best log learns that the election waits.
      advice = "A quorum is connected, so look at the findings of its other servers.";
    } else {
      advice = (unreachable.stream()
                  .map(whyUnreachable)
                  .noneMatch(why -> why != null && why.cause() == Cause.PORT_CLOSED)
              ? "Check the other servers, their disks and the network."
              : "Start the missing servers, or check the network.")
          + " A quorum must run."
          + (status.last().index() == 0 ? "" : " If their disks are lost, " + MAJORITY_LOST);
    }
    return finding(
        FindingKind.NO_LEADER,
        status,
        nameOf(status.self()) + " has known no leader for " + FindingTexts.time(missingFor)
            + (unreachable.isEmpty()
                ? "."
                : ", and cannot reach " + FindingTexts.names(unreachable) + "."),
        advice);
  }

  /** Returns the finding of a node whose election waits for voters that may have a better log. */
  Finding awaitsVoters(CoreStatus status, AwaitedVoters awaited) {
    String names = FindingTexts.names(awaited.voters());
    return finding(
        FindingKind.WAITING_FOR_VOTERS,
        status,
        nameOf(status.self()) + " waits for " + names
            + (awaited.nanos() > ENDLESS_NANOS
                ? " without a time limit"
                : " for another " + FindingTexts.time(awaited.nanos()))
            + ", because a restarted voter may have lost acknowledged writes.",
        "Start " + names + ", or check the network. To elect a leader now and risk those writes,"
            + " restart the running servers with restartWait=0.");
  }

  private Finding stuck(CoreStatus status, HealthFacts healthFacts, long begunIndex, long now) {
    String machine = group.equals(GroupId.FIRST)
        ? "The state machine of " + status.self()
        : "State machine " + group.value() + " of " + status.self();
    if (healthFacts.undoneCommand() > 0) {
      return finding(
          FindingKind.STATE_MACHINE,
          status,
          machine + " has applied entry " + FindingTexts.number(healthFacts.undoneCommand())
              + ", which counts as failed, and waits for a snapshot of the leader.",
          "If a witness leads, start the missing voters. If no leader can take a snapshot, restart "
              + status.self() + ". If the state is on disk, first delete the data of the state"
              + " machine, but not the log. Delete nothing of a DurableStateMachine: only a leader"
              + " can repair it.");
    }
    // A database reports its entries as applied only at the end of their batch.
    String entry = "entry " + FindingTexts.number(Math.max(begunIndex, status.lastApplied() + 1));
    boolean isBusy = healthFacts.applyingSince() != Long.MAX_VALUE;
    if (isBusy && status.lastApplied() >= begunIndex) {
      String waiting = status.lastApplied() >= status.commitIndex() ? "reads" : "commands";
      return finding(
          FindingKind.STATE_MACHINE,
          status,
          machine + " has let " + waiting + " wait for "
              + FindingTexts.time(now - healthFacts.applyingSince()) + ".",
          "Look for a lock or an endless loop in a query, snapshot or digest, for example with"
              + " jstack.");
    }
    return finding(
        FindingKind.STATE_MACHINE,
        status,
        isBusy
            ? machine + " has worked on " + entry + " for "
                + FindingTexts.time(now - healthFacts.applyingSince()) + "."
            : machine + " has failed on " + entry
                + ", and waits for the others to decide whether the command counts.",
        isBusy
            ? "Look for a lock or an endless loop in apply, for example with jstack. If the"
                + " stack shows that apply never ends, " + POISON_COMMAND
            : "Start the servers that are down, and look at the findings of those that run."
                + " The log contains the exception.");
  }

  private Finding undecided(CoreStatus status, FailedCommandOpen open) {
    String missing =
        open.missing().isEmpty() ? "another server" : FindingTexts.names(open.missing());
    return finding(
        FindingKind.UNDECIDED_COMMAND,
        status,
        nameOf(status.self()) + " has failed on entry " + open.index() + " (" + open.reason()
            + "). The cluster applies nothing and waits for " + missing
            + ", because the command may have been acknowledged there.",
        "Start " + missing + ". If the disk is lost for good, decide entry " + open.index()
            + " yourself: follow \"A command is undecided\" in docs/operate/recovery.md.");
  }

  /** Returns the finding of a node whose snapshots fail for this reason. */
  Finding snapshotFailed(CoreStatus status, String reason) {
    return finding(
        FindingKind.SNAPSHOT_FAILED,
        status,
        nameOf(status.self()) + " cannot take snapshots, so its log grows: " + withPeriod(reason),
        "Free space if the disk is full, or repair the state machine or the snapshot store. The"
            + " server tries again every 10 s if it has a store and a snapshot().");
  }

  /** Returns the finding of a node that cannot copy its database for a follower. */
  Finding copyFailed(CoreStatus status, String reason) {
    return finding(
        FindingKind.SNAPSHOT_FAILED,
        status,
        nameOf(status.self()) + " cannot copy its database, which a follower needs: " + reason
            + ".",
        "Free space if the disk is full, or repair the state machine or the snapshot store. The"
            + " server tries again as long as the follower needs the copy.");
  }

  /** Returns the finding of a node whose backlog outlasts the request timeout. */
  Finding backlog(CoreStatus status, Backlog backlog) {
    return finding(
        FindingKind.BACKLOG,
        status,
        nameOf(status.self()) + " needs about " + FindingTexts.time(backlog.waitNanos())
            + " to apply its backlog of " + FindingTexts.number(backlog.entries())
            + " entries, and refuses requests.",
        backlog.isLagging()
            ? "The other servers are well ahead. Look for what slows apply on " + status.self()
                + ", such as its database, its disk or its CPU."
            : "No majority is known to be faster. Send fewer commands, or make apply faster.");
  }

  /**
   * Returns the finding of a node whose work waits too long for an unknown reason, or null.
   *
   * @param isCatchingUp whether the node is expected to lack entries, as after its start. That does
   *     not hide the waits of its callers.
   */
  @Nullable
  Finding waiting(CoreStatus status, ServiceMonitor.Assessment verdict, boolean isCatchingUp) {
    NodeId self = status.self();

    String shared = "Look for an overload, for slow disks or links, and for a network that loses"
        + " large messages.";
    if (verdict.forCommit() > 0 && status.role() == RaftRole.LEADER) {
      return finding(
          FindingKind.NO_COMMIT,
          status,
          nameOf(self) + " has waited " + FindingTexts.time(verdict.forCommit())
              + " for a quorum to store entry " + FindingTexts.number(status.commitIndex() + 1)
              + ".",
          shared);
    } else if (status.diskFull()
        || (verdict.forCommit() == 0
            && ((isCatchingUp && verdict.ofRequests() == 0)
                || verdict.equals(ServiceMonitor.Assessment.SERVING)))) {
      return null;
    }
    String problem = " has lately been too slow, and is not ready yet";
    if (verdict.ofRequests() > 0) {
      problem = " has let requests wait for " + FindingTexts.time(verdict.ofRequests());
    } else if (verdict.forEntries() > 0) {
      problem = " has lacked committed entries for " + FindingTexts.time(verdict.forEntries());
    } else if (verdict.forCommit() > 0) {
      problem = " has waited " + FindingTexts.time(verdict.forCommit()) + " for a commit";
    }
    return finding(
        FindingKind.NOT_SERVING,
        status,
        nameOf(self) + problem + ".",
        verdict.isOut()
            ? "The other servers serve. Check the disk, the CPU and the network of " + self + "."
            : shared);
  }

  /** Returns the finding of a node whose timers pause, because one has failed for this reason. */
  Finding timerFailing(CoreStatus status, String reason) {
    return finding(
        FindingKind.TIMER_FAILING,
        status,
        nameOf(status.self()) + " runs no timers, because one has failed: " + withPeriod(reason),
        "Correct the record with a command, or install a corrected release. The timer is tried"
            + " again at least once a minute.");
  }

  /** Returns the finding of a node whose readers have a gap for this event. */
  Finding lostEvent(CoreStatus status, LostEvent event) {
    return finding(
        FindingKind.EVENT_LOST,
        status,
        nameOf(status.self()) + " has lost an event of entry " + FindingTexts.number(event.index())
            + ": " + event.reason(),
        "Repair the service. Until then, each such event makes all readers ask their queries again.");
  }

  /** Returns the finding of a leader whose service has failed to start for this reason. */
  Finding serviceFailed(CoreStatus status, String reason) {
    return finding(
        FindingKind.LEADER_SERVICE,
        status,
        nameOf(status.self()) + " leads, but a leader service does not start: "
            + withPeriod(reason),
        "Repair the cause. The server tries again every few seconds. If only " + status.self()
            + " has the problem, transfer the leadership.");
  }

  private static String withPeriod(String reason) {
    return reason.endsWith(".") ? reason : reason + ".";
  }

  private static Finding finding(
      FindingKind kind, CoreStatus status, String problem, String advice) {
    return new Finding(kind.id(), status.self(), problem, advice);
  }

  /** Returns whether a member waits for its vote, after a loss of its disk or a restored backup. */
  static boolean isReturning(NodeId member, ClusterConfiguration configuration) {
    return configuration.learners().contains(member)
        && configuration.member(member).diskId() == Member.RETURNING;
  }

  /** Returns the name of this node. It contains the number of the group if there can be several. */
  private String nameOf(NodeId self) {
    return self + (group.equals(GroupId.FIRST) ? "" : " (state machine " + group.value() + ")");
  }
}
