// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Follower;
import io.quorate.core.Role.Leader;
import io.quorate.core.Role.Stopped;
import io.quorate.core.api.Backlog;
import io.quorate.core.api.ChangeProgress;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.core.api.DigestVerdicts;
import io.quorate.core.api.Effect;
import io.quorate.core.api.HealthFacts;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.core.api.StopReason;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.core.api.WaitFacts;
import io.quorate.core.log.ProtocolViolation;
import io.quorate.core.progress.Progress;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.ForkPoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One server of one group, as pure logic: inputs say what happened, and effects say what to do.
 *
 * <p>A driver calls {@link #step} for each input, any number of times. Then it calls {@link #flush}
 * and carries out the effects. While the driver is busy, inputs pile up, and one flush answers them
 * all with one write and one message to each follower. So batching needs no timer.
 *
 * <p>This class only passes the inputs on. The package documentation says which class contains
 * which rules.
 *
 * <p>Not safe for use by several threads. The same inputs at the same times, with the same random
 * numbers, give the same effects.
 */
public final class RaftCore {
  private final NodeState state;
  private final EntryFetcher entryFetcher;
  private final Applying applying;
  private final LeadershipTransfer transfer;
  private final FullDisks fullDisks;
  private final Witnesses witnesses;
  private final LeaderLog leaderLog;
  private final Acknowledgements acknowledgements;
  private final DigestCheck digests;
  private final Replication replication;
  private final VoteResponseHints voteResponseHints;
  private final Election election;
  private final Voting voting;
  private final RelaySource relaySource;
  private final AppendResponses answers;
  private final FailedCommandAgreement agreement;
  private final FailedCommandDecisions decisions;
  private final Quiescence quiescence;
  private final SelfCheck selfCheck;
  private final BacklogCheck backlogCheck;
  private final WaitCheck waitCheck;
  private final CommitCoalescing coalescing;
  private final QuorumCheck quorumCheck;
  private final SlowLinkRules slowLinkRules;
  private final Formation formation;
  private final MemberDetails details;
  private final Membership membership;
  private final WipedMemberRejoin rejoin;
  private final SnapshotRules snapshots;
  private final Reading reading;
  private final ForkForcing forkForcing;
  private final Receiving receiving;
  private Effect.RoleChanged announced;
  private ClusterConfiguration announcedConfiguration;

  /**
   * Creates a server, which starts as a follower.
   *
   * @param start contents of the server's disk
   * @param random source of the election timeouts
   * @param now time in nanoseconds from any origin, which never goes back
   * @throws IllegalArgumentException if the parts of {@code start} contradict each other
   */
  public RaftCore(
      GroupId group,
      NodeId self,
      CoreOptions options,
      InitialState start,
      RandomGenerator random,
      long now) {
    state = new NodeState(group, self, options, start, random, now);
    entryFetcher = new EntryFetcher(state);
    applying = new Applying(state, entryFetcher);
    transfer = new LeadershipTransfer(state);
    fullDisks = new FullDisks(state, transfer);
    witnesses = new Witnesses(state, transfer);
    leaderLog = new LeaderLog(state, transfer, fullDisks);
    digests = new DigestCheck(state);
    acknowledgements = new Acknowledgements(state, digests);
    quiescence = new Quiescence(state, transfer);
    SendLimits limits = new SendLimits(state, fullDisks, new Thrift(state, transfer));
    replication =
        new Replication(state, entryFetcher, limits, new SnapshotSending(state), quiescence);
    voteResponseHints = new VoteResponseHints(state);
    election = new Election(state, leaderLog, applying, voteResponseHints);
    voting = new Voting(state);
    relaySource = new RelaySource(state, entryFetcher);
    RelayLearner relay = new RelayLearner(state);
    answers = new AppendResponses(state, applying, quiescence, digests, relay);
    Appending appending = new Appending(state, answers, relay);
    agreement = new FailedCommandAgreement(state, leaderLog, applying);
    decisions = new FailedCommandDecisions(state, leaderLog, agreement);
    selfCheck = new SelfCheck(state, transfer, applying.failures().leftOut());
    backlogCheck = new BacklogCheck(state, applying, election, transfer);
    waitCheck = new WaitCheck(state, election, transfer);
    coalescing = new CommitCoalescing(state, applying, transfer);
    quorumCheck = new QuorumCheck(state);
    slowLinkRules = new SlowLinkRules(state, quorumCheck, relaySource);
    formation = new Formation(state, election, start.listenTime());
    details = new MemberDetails(state, leaderLog);
    membership = new Membership(state, leaderLog, details);
    rejoin = new WipedMemberRejoin(state, leaderLog, details);
    snapshots = new SnapshotRules(state, appending, applying);
    reading = new Reading(state, transfer);
    ForkFilter forks = new ForkFilter(state);
    forkForcing = new ForkForcing(state, forks, voteResponseHints);
    receiving = new Receiving(
        state,
        election,
        voting,
        appending,
        acknowledgements,
        snapshots,
        reading,
        digests,
        forks,
        formation,
        relaySource,
        backlogCheck,
        waitCheck,
        coalescing);
    announced = roleNow();
    announcedConfiguration = state.configuration();
  }

  /** Handles an input. The next {@link #flush} returns the effects. */
  public void step(long now, Input input) {
    state.now = now;
    if (state.role instanceof Stopped && !(input instanceof Input.Request)) {
      return;
    }
    try {
      take(input);
      quiescence.after(input);
      endDecidedRequests();
      // A server may have stopped because of a broken invariant, and must be able to end.
      if (!(state.role instanceof Stopped)) {
        Invariants.check(state, applying.isRestoring());
      }
    } catch (ProtocolViolation e) {
      stop(new StopReason(e.what()));
    }
  }

  private void endDecidedRequests() {
    transfer.endIfDecided();
    reading.retryOrFail();
    agreement.forgetUnlessLeading();
    decisions.endIfDecided();
  }

  private void take(Input input) {
    switch (input) {
      case Input.Received received -> receiving.receive(received.message());
      case Input.Proposals proposals -> leaderLog.onProposals(proposals.proposals());
      case Input.Persisted persisted -> onPersisted(persisted.sequence());
      case Input.Applied applied -> applying.onApplied(applied.index());
      case Input.ReadsQueued queued ->
        // A restore may take any time, and reports no progress.
        state.applyStall.onReadsQueued(state.now, queued.areWaiting() && !applying.isRestoring());
      case Input.ThreadAwaited awaited -> {
        state.applyStall.onThreadAwaited(state.now, awaited.nanos());
        backlogCheck.onThreadAwaited(awaited.nanos());
      }
      case Input.RequestsWaiting waiting -> waitCheck.meter.onRequests(waiting);
      case Input.Digested digested -> digests.onOwn(digested.digest());
      case Input.ClockRead clock -> state.clocks.onOwnClock(clock.millis(), state.now);
      case Input.DiskFull disk -> fullDisks.onOwnDisk(disk.full());
      case Input.Coalescing wish -> coalescing.onWanted(wish.isWanted());
      case Input.MemoryLimit limit ->
        state.log.limitMemory(limit.bytes(), state.persistence.durableIndex(), settledIndex());
      case Input.ApplyFailed failed -> {
        agreement.onFailed(failed);
        answers.reportFailure();
      }
      case Input.TimePassed _ -> onTime();
      case Input.Reads reads -> reading.onReads(reads);
      case Input.Change change -> membership.onChange(change.request());
      case Input.Transfer request -> {
        quiescence.beforeTransfer();
        transfer.onRequest(request.request());
      }
      case Input.Force force -> forkForcing.onForce(force.request());
      case Input.Decide decide -> decisions.onRequest(decide.request());
      case Input.SnapshotCreated created ->
        snapshots.onCreated(created.snapshot(), created.isLight());
      case Input.SnapshotKept kept -> snapshots.onKept(kept.snapshot());
      case Input.SnapshotReleased released -> snapshots.onReleased(released.index());
      case Input.Compact compact -> snapshots.onCompact(compact.upTo());
      case Input.SnapshotFailed failed ->
        acknowledgements.onSnapshotFailed(failed.to(), failed.session());
      case Input.SnapshotWaived waived -> acknowledgements.onSnapshotWaived(waived.follower());
      case Input.SnapshotProgress progress -> acknowledgements.onSnapshotProgress(progress);
      case Input.Restored restored -> {
        applying.onRestored(restored.index());
        digests.onRestored();
      }
      case Input.ClusterTold told -> {
        formation.beforeClusterTold(told.cluster());
        details.onClusterTold(told.cluster());
      }
      case Input.Announced announced -> details.onAnnounced(announced);
      case Input.MembersLost lost -> {
        if (quiescence.onMembersLost(lost.members())) {
          election.onForgetLeader(state.role.leader());
          voting.onLeaderGone();
        }
      }
      case Input.ForgetLeader forget -> {
        state.onProcessEnded(forget.leader());
        election.onForgetLeader(forget.leader());
        voting.onLeaderGone();
      }
      case Input.BytesArriving arriving -> slowLinkRules.onArriving(arriving.from());
      case Input.BytesDelivered delivered -> slowLinkRules.onDelivered(delivered.to());
      case Input.EntriesLoaded loaded -> entryFetcher.onLoaded(loaded.request(), loaded.entries());
      case Input.EntriesMissing missing -> {
        if (entryFetcher.onMissing(missing.request())) {
          stop(new StopReason(missing.reason()));
        }
      }
      case Input.ElectionTimeout _ -> {
        if (!formation.defersElection()) {
          election.campaign();
        }
      }
      case Input.StepDown _ -> {
        if (state.role instanceof Leader) {
          state.stepDown("it was told to");
        }
      }
      case Input.Failed failed -> stop(failed.reason());
    }
  }

  private void onPersisted(long sequence) {
    boolean wasReported = applying.failures().vote() != null;
    state.persistence.onPersisted(sequence);
    state.persistence.onDiskMoved(state.now);
    if (!wasReported) {
      answers.reportFailure();
    }
    state.log.evict(state.persistence.durableIndex(), settledIndex());
    election.onDurable();
    voting.onDurable();
  }

  /** Returns the index up to which this server has applied the log and no follower needs it. */
  private long settledIndex() {
    long settled = state.lastApplied;
    if (state.role instanceof Leader leader) {
      for (Progress follower : leader.followers) {
        settled = Math.min(settled, follower.matchIndex());
      }
    }
    return settled;
  }

  private void onTime() {
    if (state.isForming()) {
      formation.onTime();
      return;
    }
    transfer.onTime();
    if (state.role instanceof Leader leader && !quiescence.isQuiescent()) {
      replication.onTime(leader);
      membership.onTime(leader);
      quorumCheck.onTime(leader);
    } else if (!(state.role instanceof Leader)) {
      int timeouts = state.timer.timeouts();
      election.onTime();
      if (state.timer.timeouts() > timeouts) {
        voteResponseHints.askAboutRemoval();
      }
    }
  }

  private void stop(StopReason reason) {
    state.become(new Stopped(reason.text(), reason.remedy()));
    endDecidedRequests();
    state.log.limitMemory(0, state.persistence.durableIndex(), 0);
    state.outbox.add(new Effect.Stopped(reason.text()));
  }

  /**
   * Returns the effects of all inputs since the last flush. The driver carries them out in order.
   */
  public List<Effect> flush(long now) {
    state.now = now;
    if (!(state.role instanceof Stopped)) {
      selfCheck.flush();
      backlogCheck.flush();
      coalescing.flush();
      if (state.role instanceof Leader leader) {
        lead(leader);
      }
      waitCheck.flush();
      forkForcing.endIfDecided();
      details.learnCluster();
      relaySource.flush();
      fullDisks.makeRoom(snapshots);
      snapshots.flush();
      applying.flush();
      Effect.Persist persist = state.persistence.next(state);
      if (persist != null) {
        state.outbox.add(persist);
      }
      StopReason reason = applying.failures().cannotGoOn();
      reason = reason == null ? selfCheck.cannotGoOn() : reason;
      if (reason != null) {
        selfCheck.askSuccessor();
        stop(reason);
      }
    }
    announce();
    return state.outbox.drain();
  }

  private void lead(Leader leader) {
    leaderLog.advanceCommit(leader);
    if (leaderLog.mayAppend()) {
      membership.flush(leader);
      rejoin.flush(leader);
      agreement.flush(leader);
    }
    // A configuration that has just taken effect may need fewer servers to commit (C6).
    leaderLog.advanceCommit(leader);
    reading.flush(leader);
    fullDisks.flush(leader);
    witnesses.flush(leader);
    transfer.flush(leader);
    replication.flush(leader);
    leader.reads.afterSending(state);
    membership.afterSending(leader);
    endDecidedRequests();
  }

  private void announce() {
    ClusterConfiguration configuration = state.configuration();
    if (!configuration.equals(announcedConfiguration)) {
      state.outbox.add(new Effect.ConfigurationChanged(configuration));
    }
    announcedConfiguration = configuration; // An equal copy would be compared member by member.
    Effect.RoleChanged role = roleNow();
    if (!role.equals(announced)) {
      announced = role;
      state.outbox.add(role);
    }
  }

  private Effect.RoleChanged roleNow() {
    return new Effect.RoleChanged(role(), state.currentTerm, state.role.leader());
  }

  /** Returns the present role of this server. */
  public RaftRole role() {
    boolean isLearner = state.role instanceof Follower && !state.isVoter();
    return isLearner ? RaftRole.LEARNER : state.role.kind();
  }

  public long term() {
    return state.currentTerm;
  }

  /** Returns the leader that this server knows, or null. */
  public @Nullable NodeId leader() {
    return state.role.leader();
  }

  /** Returns the end of the election timeout of a server that does not lead. */
  public long electionDeadline() {
    return state.timer.deadline();
  }

  /** Returns whether this server is the leader of this term. */
  public boolean leads(long term) {
    return isLeader() && state.currentTerm == term;
  }

  /**
   * Returns the time at which the core needs {@link Input.TimePassed} at the latest, on the clock
   * of the inputs, or {@link Long#MAX_VALUE} if it does not need that.
   */
  public long nextDeadline() {
    if (state.role instanceof Stopped) {
      return Long.MAX_VALUE;
    }
    if (state.isForming()) {
      return formation.deadline();
    }
    long deadline = Math.min(state.persistence.appliedDeadline(state), transfer.deadline());
    if (!(state.role instanceof Leader leader)) {
      return Math.min(deadline, Math.min(election.deadline(), reading.deadline()));
    }
    deadline = Math.min(deadline, selfCheck.deadline());
    if (quiescence.isQuiescent()) {
      return deadline;
    }
    deadline = Math.min(deadline, quorumCheck.deadline(leader));
    deadline = Math.min(deadline, replication.deadline(leader));
    boolean alone = leader.followers.isEmpty() && leader.change == null;
    return Math.min(deadline, alone ? backlogCheck.deadline() : leader.heartbeatDeadline());
  }

  /**
   * Returns the end of this leader's lease. Returns 0 if it has none, if the state machine has not
   * received all committed entries, or if the state is marked as diverged.
   */
  public long leaseEnd() {
    return state.role instanceof Leader leader
            && applying.hasHandedOutAll()
            && !isDivergedAndNotChosen()
        ? reading.leaseEnd(leader)
        : 0;
  }

  /**
   * Returns whether this server only keeps pace with a leader that will soon send a commit index.
   * The driver may then put off applying entries, and reporting writes, for some milliseconds. That
   * is not so while the server catches up, if its state machine waits for the log's disk, or if
   * commands have failed, because the leader then waits for each opinion.
   */
  public boolean expectsCommit() {
    return applying.expectsCommit();
  }

  /** Returns whether {@link Input.Persisted} for entries may wait for the next other input. */
  public boolean canDiskReportWait() {
    return coalescing.canDiskReportWait();
  }

  /** Returns whether {@link Input.Applied} may wait for the next other input. */
  public boolean canApplyReportWait() {
    return coalescing.canApplyReportWait();
  }

  /**
   * Returns the description of a snapshot at this index. Returns null if the log does not contain
   * the index any more, or if the state contains a command that counts as failed.
   *
   * @param index index of an applied entry
   */
  public @Nullable SnapshotMetadata snapshotAt(long index) {
    return applying.failures().leftOut().snapshotAt(index);
  }

  /** Returns the index of the last entry that the state contains. */
  public long lastApplied() {
    return state.lastApplied;
  }

  /** Returns whether entries or reads wait for the state machine. */
  public boolean isMachineBusy() {
    return state.applyStall.isBusy();
  }

  /** Returns the version of the commands at an index, which the log must contain. */
  public int versionAt(long index) {
    return state.log.configurationAt(index).version();
  }

  /** Returns whether the cluster has removed this server. */
  public boolean isRemoved() {
    return state.isRemoved();
  }

  /** Returns why this server belongs to no cluster, or null if it does or may do so soon. */
  public @Nullable String whyNoMember() {
    return formation.whyNoMember();
  }

  /** Returns why this server must not leave its log for a forced configuration now, or null. */
  public @Nullable String whyNotLeave() {
    return forkForcing.whyNotLeave();
  }

  /** Returns the place in the log where an operator can force a configuration. */
  public ForkPoint forkPoint() {
    return forkForcing.point();
  }

  /**
   * Returns the index of the newest committed configuration up to this index, or of the oldest one
   * that this server still knows.
   */
  public long committedConfigurationIndex(long upTo) {
    return state.log.configurationIndexAt(Math.min(upTo, state.commitIndex));
  }

  /** Returns the newest configuration up to this index. */
  public ClusterConfiguration configurationAt(long index) {
    return state.log.configurationAt(index);
  }

  /** Returns what this server knows about its cluster. */
  public ClusterView view() {
    ClusterConfiguration own = state.configuration();
    return new ClusterView(
        state.self,
        state.cluster,
        state.diskId,
        own.isEmpty() ? state.seeds : own,
        own.isEmpty() || state.isForming());
  }

  /** Returns the weight of the log entries that this core holds in memory. */
  public long cachedBytes() {
    return state.log.cachedBytes();
  }

  /** Returns the current state of this server, for the status. */
  public CoreStatus status() {
    return new CoreStatus(
        state.logId,
        state.self,
        role(),
        state.currentTerm,
        state.votedFor,
        state.role.leader(),
        state.log.base(),
        state.log.last(),
        state.persistence.durableIndex(),
        state.commitIndex,
        state.lastApplied,
        state.configuration(),
        state.log.configurationIndex(),
        state.snapshot.last(),
        state.isRemoved(),
        state.hasLostDisk(),
        state.diskFull,
        applying.failures().failed() != null || state.applyStall.isStuck(state.now)
            ? state.lastApplied + 1
            : 0,
        state.role instanceof Leader leader ? progress(leader) : List.of(),
        state.role instanceof Stopped stopped ? stopped.reason() : null);
  }

  /** Returns the membership change that this leader carries out, or null. */
  public @Nullable ChangeProgress changeProgress() {
    return state.role instanceof Leader leader && leader.change != null
        ? leader.change.progress(leader.followers, state.currentTerm, state.log.lastIndex())
        : null;
  }

  /** Returns what an operator must do because this server has stopped. */
  public Remedy remedy() {
    return state.role instanceof Stopped stopped ? stopped.remedy() : Remedy.NONE;
  }

  /** Returns further facts about this server, for its health. */
  public HealthFacts healthFacts() {
    Map<NodeId, Long> progressAt = new TreeMap<>();
    Map<NodeId, Long> clocks = new TreeMap<>();
    if (state.role instanceof Leader leader) {
      leader.followers.forEach(follower -> progressAt.put(follower.id, follower.progressAt()));
      clocks.putAll(state.clocks.comparedWithOwn());
    }
    return new HealthFacts(
        state.applyStall.applyingSince(),
        applying.failures().failedSince(),
        progressAt,
        clocks,
        voteResponseHints.lostDisks(),
        agreement.open(),
        state.applyStall.undoneCommand(),
        state.restartWait.awaited());
  }

  /** Returns the latest time of all entries, in milliseconds since 1970. */
  public long entryTime() {
    return state.clocks.entryTime();
  }

  /** Returns the time that a leader would give to an entry at this time of the inputs. */
  public long clusterTime(long now) {
    return state.clocks.peek(state.configuration(), now);
  }

  public boolean isLeader() {
    return state.role instanceof Leader;
  }

  public long lastIndex() {
    return state.log.lastIndex();
  }

  /** Returns whose state counts as wrong, as far as this server knows. */
  public DigestVerdicts verdicts() {
    return digests.verdicts();
  }

  /**
   * Returns whether the state of this server is marked as diverged, and no operator has chosen this
   * server as leader.
   */
  public boolean isDivergedAndNotChosen() {
    return state.digestStatus.isDivergedAndNotChosen();
  }

  /** Returns the backlog of the state machine, or null if a request would not wait too long. */
  public @Nullable Backlog backlog() {
    return state.role instanceof Stopped ? null : backlogCheck.backlog();
  }

  /** Returns the backlog, however short, if so many further commands were committed. */
  public Backlog backlogWith(long commands) {
    return backlogCheck.backlogWith(commands);
  }

  /** Returns a view of the work that waits, which each flush updates. */
  public WaitFacts waits() {
    return waitCheck.meter;
  }

  private List<FollowerStatus> progress(Leader leader) {
    List<FollowerStatus> progress = new ArrayList<>(leader.followers.size());
    for (Progress follower : leader.followers) {
      progress.add(new FollowerStatus(
          follower.id,
          follower.mode(),
          follower.matchIndex(),
          follower.nextIndex(),
          follower.isPaused(),
          follower.disk.isLost(),
          follower.fullDisk.isFull(),
          follower.contact.difference(),
          quiescence.isQuiescent() ? Long.MAX_VALUE : follower.contact.heardAt()));
    }
    return Collections.unmodifiableList(progress);
  }

  /** Returns whether every state that ends with the entry at this index must be the same. */
  public boolean isComparable(long index) {
    return digests.isComparable(index);
  }

  /** Returns the term of the entry at this index, or -1 if the log does not contain it. */
  public long termAt(long index) {
    return state.log.termAt(index);
  }
}
