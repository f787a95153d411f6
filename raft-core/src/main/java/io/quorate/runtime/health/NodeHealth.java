// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static java.util.Objects.requireNonNullElse;

import io.quorate.Health;
import io.quorate.core.api.AwaitedVoters;
import io.quorate.core.api.Backlog;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.DigestVerdicts;
import io.quorate.core.api.HealthFacts;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.Finding;
import io.quorate.model.RaftRole;
import io.quorate.runtime.apply.ApplyParts;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.SeedVerdict;
import io.quorate.runtime.hook.LostEvent;
import io.quorate.runtime.metrics.SnapshotMeter;
import io.quorate.runtime.rules.RulesSwitch;
import io.quorate.runtime.rules.TimeZones;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.Workers;
import io.quorate.session.TimerPause;
import io.quorate.text.FindingKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The health of one node, without the network and the disk that it shares with others. */
public final class NodeHealth {
  /** Number of election timeouts after which a silent member is a problem. */
  private static final int MAX_SILENT_TIMEOUTS = 3;

  /**
   * Longest time for which a restarted node is not ready because no majority has compared its
   * state. The others may be down.
   */
  private static final long VERDICT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Number of unapplied entries from which on a node that catches up shows its progress. */
  private static final int LONG_REPLAY = 100;

  /** Time for which a lost event is a finding. */
  private static final long LOST_EVENT_MILLIS = TimeUnit.MINUTES.toMillis(10);

  /** The words between a reason for not being ready and the progress of a replay. */
  static final String PROGRESS = "; it has applied ";

  private final CoreHandle coreHandle;
  private final Workers workers;
  private final LeaderMonitor leader;
  private final ServiceMonitor service;
  private final ServerHealth server;
  private final SnapshotMeter snapshots;
  private final LocalFindings localFindings;
  private final MemberFindings members;
  private final CatchUpRead catchUp;
  private final long electionTimeout;
  private final Supplier<@Nullable String> whyServiceFails;
  private final ApplyParts<?, ?> apply;
  private final RulesSwitch rules;
  private final SeedVerdict seeds;

  /** Last index of the log at the start. A long replay of these entries is no problem. */
  private final long foundIndex;

  /**
   * Creates the health of a node that has just started.
   *
   * @param whyServiceFails returns why a leader service does not start, or null
   */
  public NodeHealth(
      NodeContext node,
      ServiceMonitor service,
      ServerHealth server,
      SnapshotMeter snapshots,
      CatchUpRead catchUp,
      Supplier<@Nullable String> whyServiceFails,
      ApplyParts<?, ?> apply,
      RulesSwitch rules,
      SeedVerdict seeds) {
    this.seeds = seeds;
    this.rules = rules;
    this.coreHandle = node.core();
    this.workers = node.workers();
    this.leader = catchUp.leader();
    this.service = service;
    this.server = server;
    this.snapshots = snapshots;
    this.electionTimeout = Durations.nanos(node.config().electionTimeout());
    long maxSilenceNanos = MAX_SILENT_TIMEOUTS * electionTimeout;
    long maxApplyStall = Durations.nanos(node.config().maxApplyStall());
    this.localFindings = new LocalFindings(
        coreHandle.id(), 2 * maxSilenceNanos, maxApplyStall, server::whyUnreachable);
    this.members = new MemberFindings(maxSilenceNanos, server.contacts(), server::whyUnreachable);
    this.catchUp = catchUp;
    this.whyServiceFails = whyServiceFails;
    this.apply = apply;
    this.foundIndex = coreHandle.status().last().index();
  }

  /**
   * Returns the present health of this node. The call also notes that a follower with a full disk
   * must catch up, and may begin a read that wakes a quiescent group.
   */
  public Health probe() {
    // Read this first. A server that has just caught up may have learned that it lost its vote.
    boolean mayLackEntries = leader.mayLackEntries();
    CoreStatus status = coreHandle.status();
    HealthFacts healthFacts = coreHandle.healthFacts();
    DigestVerdicts verdicts = coreHandle.verdicts();
    String noMember = coreHandle.whyNoMember();
    Backlog backlog = coreHandle.backlog();
    ServiceMonitor.Assessment verdict = service.verdict();
    long begun = apply.stateIndex();
    long now = workers.nanoTime();
    List<Finding> findings = new ArrayList<>(members.find(status, healthFacts, verdicts, now));
    if (verdicts.isMarkedDiverged() && status.stopReason() == null) {
      findings.add(0, DivergenceFindings.ofSelf(status.self(), verdicts.own()));
    }
    Remedy remedy = status.stopReason() == null ? Remedy.NONE : coreHandle.remedy();
    Finding problem = status.stopReason() != null
        ? localFindings.stopped(status, remedy)
        : localFindings.find(
            status, healthFacts, noMember, leaderMissingFor(status, noMember), begun, now);
    if (problem == null
        && backlog != null
        && !backlog.isRestoring()
        && status.lastApplied() >= foundIndex) {
      problem = localFindings.backlog(status, backlog);
    }
    if (problem == null && status.stopReason() == null) {
      problem = localFindings.waiting(status, verdict, mayLackEntries);
    }
    if (problem == null && status.stopReason() == null) {
      problem = DegradedFinding.ofTimeouts(status.self(), service.timeouts(), now);
    }
    if (problem != null) {
      findings.add(0, problem);
    }
    // Servers that start together wait for each other for a moment, which is no problem.
    AwaitedVoters awaited = healthFacts.awaited();
    if (awaited != null && leader.missingFor() >= 2 * electionTimeout) {
      findings.add(0, localFindings.awaitsVoters(status, awaited));
    }
    addLasting(status, healthFacts, findings);
    boolean isLive = remedy != Remedy.RESTART && remedy != Remedy.RESTART_OR_SKIP;
    String waitsFor = waitsFor(status, noMember, awaited, localFindings.isStuck(healthFacts, now));
    if (receivesNothing(status)) {
      leader.onFallingBehind();
    }
    if (waitsFor.isEmpty() && verdicts.isMarkedDiverged()) {
      waitsFor = "the state of " + status.self() + " differs from that of other servers";
    }
    if (waitsFor.isEmpty() && backlog != null && backlog.isLagging()) {
      waitsFor = "the state machine of " + status.self() + " is far behind those of other servers";
    }
    if (waitsFor.isEmpty() && mayLackEntries) {
      catchUp.request();
      waitsFor = status.self() + " is finding out whether it has all entries";
    }
    if (waitsFor.isEmpty()
        && verdicts.unconfirmed()
        && catchUp.hasDigestedWithin(VERDICT_NANOS, now)) {
      catchUp.request(); // The read wakes a quiescent group, whose heartbeats bring the verdict.
      waitsFor = status.self() + " is finding out whether its state equals that of the others";
    }
    if (waitsFor.isEmpty() && verdict.isOut()) {
      waitsFor = status.self() + " cannot answer requests in time, but other servers can";
    }
    if (mayLackEntries && isFarBehind(status)) {
      waitsFor +=
          PROGRESS + status.lastApplied() + " of at least " + status.commitIndex() + " entries";
    }
    return new Health(isLive, waitsFor.isEmpty(), waitsFor, findings);
  }

  /** The wait for the other seeds counts for the finding no-cluster, but not for no-leader. */
  private long leaderMissingFor(CoreStatus status, @Nullable String noMember) {
    if (noMember != null) {
      return leader.missingFor();
    }
    boolean isForming =
        status.configuration().isEmpty() && !coreHandle.view().cluster().isKnown();
    return isForming ? 0 : leader.missingSinceConfiguration();
  }

  private static boolean isFarBehind(CoreStatus status) {
    return status.commitIndex() - status.lastApplied() >= LONG_REPLAY
        && status.stopReason() == null
        && !status.configuration().member(status.self()).isWitness();
  }

  /** Adds the problems that can last beside any other, and that leave a node ready. */
  private void addLasting(CoreStatus status, HealthFacts healthFacts, List<Finding> findings) {
    String whyFailing = snapshots.whyFailing();
    // A full disk has a finding of its own, and explains the failure.
    if (status.stopReason() == null && !status.diskFull()) {
      String whyNoCopy = snapshots.whyCopiesFail();
      if (whyNoCopy != null) {
        findings.add(localFindings.copyFailed(status, whyNoCopy));
      } else if (whyFailing != null) {
        findings.add(localFindings.snapshotFailed(status, whyFailing));
      }
    }
    TimerPause pause = apply.timerPause();
    if (pause != null) {
      findings.add(localFindings.timerFailing(status, pause.reason()));
    }
    LostEvent lost = apply.lostEvent();
    if (lost != null && workers.clockMillis() - lost.time().toEpochMilli() < LOST_EVENT_MILLIS) {
      findings.add(localFindings.lostEvent(status, lost));
    }
    if (status.role() == RaftRole.LEADER) {
      String whyNoService = whyServiceFails.get();
      if (whyNoService != null) {
        findings.add(localFindings.serviceFailed(status, whyNoService));
      }
      Finding time =
          members.timeAhead(status, healthFacts, coreHandle.entryTime() - workers.clockMillis());
      if (time != null) {
        findings.add(time);
      }
      long nextTime = Math.max(coreHandle.entryTime(), workers.clockMillis());
      Finding keys = KeyTableFullFinding.find(status.self(), apply.keyCapacity(), nextTime);
      if (keys != null) {
        findings.add(keys);
      }
      String refusal = rules.refusal();
      if (refusal != null) {
        findings.add(new Finding(
            FindingKind.UPGRADE_UNFINISHED.id(),
            status.self(),
            "The upgrade is not finished, so commands still follow the rules of preview 9.",
            "Remove the cause, and the leader finishes it at its next attempt: " + refusal));
      }
      String zones = TimeZones.differenceIn(status.configuration());
      if (zones != null) {
        findings.add(new Finding(
            FindingKind.ZONES_DIFFER.id(),
            status.self(),
            "The time zones of the servers differ: " + zones + ".",
            "Start all servers with the same -Duser.timezone. Until then, a SQL command fails if it"
                + " reads a time without a Calendar."));
      }
    }
  }

  /** Returns why this node is not ready even if it has all entries, or an empty string. */
  private String waitsFor(
      CoreStatus status,
      @Nullable String noMember,
      @Nullable AwaitedVoters awaited,
      boolean isStuck) {
    if (status.stopReason() != null) {
      return status.self() + " has stopped";
    } else if (noMember != null) {
      return noMember;
    } else if (!seeds.mayServe()) {
      return requireNonNullElse(seeds.objection(), status.self() + " waits for its seeds");
    } else if (status.leader() == null && !isBusyInTransfer(status)) {
      return status.self() + " waits for a leader"
          + (awaited == null ? "" : ", and " + FindingTexts.waitFor(awaited));
    } else if (status.lostDisk()
        || LocalFindings.isReturning(status.self(), status.configuration())) {
      return status.self() + " has lost its disk, and waits for its "
          + (isPlainLearner(status) ? "place" : "vote");
    } else if (receivesNothing(status)) {
      return server.whyNoEntries() + ", so it receives no entries";
    } else if (isStuck) {
      return "the state machine of " + status.self() + " makes no progress";
    }
    return "";
  }

  /**
   * Returns whether this node has work while another leader takes over. In an overload, each group
   * can hand over once, and each of these moments would take all servers from a load balancer.
   */
  private boolean isBusyInTransfer(CoreStatus status) {
    return status.lastApplied() < status.last().index()
        && leader.isChangingWithin(electionTimeout, status.term());
  }

  private static boolean isPlainLearner(CoreStatus status) {
    return !status.configuration().isVoter(status.self())
        && !LocalFindings.isReturning(status.self(), status.configuration());
  }

  /** Returns whether this is a follower with a full disk. A leader with one still answers reads. */
  private static boolean receivesNothing(CoreStatus status) {
    return status.diskFull() && !status.self().equals(status.leader());
  }
}
