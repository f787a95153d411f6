// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Outbox;
import io.quorate.core.api.SnapshotNeed;
import io.quorate.core.clock.ClusterClock;
import io.quorate.core.log.NewestSnapshot;
import io.quorate.core.log.ProtocolViolation;
import io.quorate.core.log.RaftLog;
import io.quorate.core.progress.FullDiskFollower;
import io.quorate.core.progress.LastAdmission;
import io.quorate.core.progress.RelayRequest;
import io.quorate.core.quorum.Succession;
import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The state of a server, with the names of figure 2 in the paper. All classes of the algorithm
 * share it. {@link Role} contains what only one role needs.
 */
final class NodeState implements ElectionTimer.Server {
  /** Log that this server follows. */
  LogId logId;

  final NodeId self;
  final CoreOptions options;
  final RandomGenerator random;

  final Outbox outbox = new Outbox();
  final Persistence persistence;

  /** Time of the current input. */
  long now;

  // Persistent state. Persistence knows which part of it is on disk already.
  long currentTerm;

  @Nullable
  NodeId votedFor;

  final RaftLog log;

  // Volatile state.

  /** Index of the last entry that is known to be committed. Only {@link #commitTo} changes it. */
  long commitIndex;

  long lastApplied;
  Role role = new Role.Follower(null);
  final ElectionTimer timer;

  /** Last leader, if its process has ended. Nobody waits for its priority. */
  private @Nullable NodeId ended;

  NewestSnapshot snapshot;

  /**
   * Index of a committed configuration that does not contain this server, as other servers report
   * it; or 0.
   */
  long removedAt;

  /** The state machine keeps its state on disk by itself. */
  final boolean durableState;

  /** Id of this server's disk. */
  final long diskId;

  /** Number of the cluster, unknown until an entry that contains it is committed. */
  ClusterNumber cluster;

  /** Number of the cluster if this server becomes its first leader. */
  final ClusterNumber newCluster;

  /** Servers with which this one forms a cluster if it has no data, or an empty configuration. */
  final ClusterConfiguration seeds;

  /** The disk has no room for further commands. See {@link FullDisks}. */
  boolean diskFull;

  /** Followers whose disks were full when this server last led. */
  final NavigableMap<NodeId, FullDiskFollower.Wait> waitsForRoom = new TreeMap<>();

  /** Learners to which this server relays the log. */
  final NavigableMap<NodeId, RelayRequest> relayRequests = new TreeMap<>();

  /** Leader that this server heard last. */
  final LeaderContact contact;

  final LastAdmission admission = new LastAdmission();

  /**
   * Last term whose leader has told this follower of a commit, while this log had an entry of that
   * term. No earlier leader can then commit an outcome that this log lacks.
   */
  long settledTerm;

  final QuiescentFollower quiescentFollower = new QuiescentFollower(this);

  final RestartWait restartWait;
  final ApplyStallDetector applyStall;
  final DigestLocalStatus digestStatus;

  final ClusterClock clocks;

  private long lastReplicationId;

  /** Configuration to which {@link #localMembership} belongs. */
  private ClusterConfiguration placedIn;

  private LocalMembership localMembership;

  NodeState(
      GroupId group,
      NodeId self,
      CoreOptions options,
      InitialState start,
      RandomGenerator random,
      long now) {
    RecoveredLog recovered = start.log();
    this.logId = new LogId(group, recovered.hardState().fork());
    this.self = self;
    this.options = options;
    this.random = random;
    this.now = now;
    this.log = new RaftLog(recovered, options.cacheBytes());
    this.persistence = new Persistence(recovered, now);
    this.currentTerm = recovered.hardState().term();
    this.votedFor = recovered.hardState().votedFor();
    this.diskId = recovered.hardState().diskId();
    this.placedIn = log.configuration();
    this.localMembership = LocalMembership.in(log, self, diskId);
    this.cluster = recovered.hardState().cluster();
    this.newCluster = start.newCluster();
    this.seeds = start.seeds();
    this.snapshot = new NewestSnapshot(start.snapshot(), start.isSnapshotLight());
    this.durableState = start.durableState();
    this.lastApplied = start.lastApplied();
    // Applied entries are committed. The commit index on disk may be older.
    this.commitIndex = Math.max(lastApplied, recovered.hardState().appliedIndex());
    if (commitIndex > log.lastIndex() || currentTerm < log.last().term()) {
      throw new IllegalArgumentException("the hard state ["
          + recovered.hardState()
          + "] does not fit a log that ends at "
          + log.last()
          + ": one of them comes from an older copy of the disk."
          + " Remove this server from the cluster and add it again with an empty disk");
    }
    this.contact = new LeaderContact(now + recovered.hardState().promiseNanos());
    this.restartWait = new RestartWait(self, options, log, this);
    this.applyStall = new ApplyStallDetector(options.maxApplyStall());
    this.digestStatus = new DigestLocalStatus(this);
    this.clocks = new ClusterClock(self, recovered.hardState().entryTime(), now);
    this.timer = new ElectionTimer(self, options, random, contact, this);
    timer.restart();
  }

  @Override
  public long now() {
    return now;
  }

  @Override
  public boolean isPreCandidate() {
    return role instanceof Role.PreCandidate;
  }

  @Override
  public ClusterConfiguration configuration() {
    return log.configuration();
  }

  List<NodeId> otherVoters() {
    return configuration().allVoters().stream()
        .filter(voter -> !voter.equals(self))
        .toList();
  }

  /** Returns the newest configuration that is known to be committed. */
  ClusterConfiguration committedConfiguration() {
    return log.configurationAt(commitIndex);
  }

  /**
   * Returns the current configuration if it is known to be committed, and otherwise the one before.
   * A leader appends a configuration only after that one is committed, whatever the commit index of
   * this server says.
   */
  ClusterConfiguration settledConfiguration() {
    return log.configurationAt(Math.max(commitIndex, log.configurationIndex() - 1));
  }

  /** Returns whether the current configuration is known to be committed. */
  boolean isConfigurationCommitted() {
    return log.configurationIndex() <= commitIndex;
  }

  /**
   * Returns whether an entry of the current term is committed. Before that, a leader does not know
   * the newest commit index (§6.4) nor whether a membership change is in progress (M6).
   */
  boolean hasCommittedInTerm() {
    return log.termAt(commitIndex) == currentTerm;
  }

  /**
   * Returns whether this server uses another disk than the one on which it became a member. It has
   * then forgotten votes and entries that it had promised to keep, so it does not count.
   */
  boolean hasLostDisk() {
    return localMembership().hasLostDisk();
  }

  /**
   * Returns whether this server has no data and waits for its cluster. It may already have the
   * first configuration on its disk, but it takes no part in elections yet.
   */
  boolean isForming() {
    ClusterConfiguration first = configuration();
    return !cluster.isKnown()
        && currentTerm == 0
        && log.lastIndex() == 0
        && (first.isEmpty() ? !seeds.isEmpty() : first.cluster().isKnown());
  }

  /** Returns whether this server is known to have been removed from the cluster. */
  boolean isRemoved() {
    if (role instanceof Role.Leader) {
      return false; // It leads until its removal is committed.
    }
    return removedAt > 0 || (timer.timeouts() > 0 && hasOwnRemoval());
  }

  /** Returns whether the configuration lacks this server, which is also so during a catch-up. */
  boolean isMissing() {
    return localMembership().isMissing();
  }

  /** Returns whether the current configuration has ended the latest membership of this server. */
  boolean hasOwnRemoval() {
    return isMissing()
        && localMembership().wasMember()
        && isConfigurationCommitted()
        && log.configurationIndex() >= admission.index();
  }

  /** Returns whether this server is a voter in the current configuration. */
  boolean isVoter() {
    return localMembership().isVoter();
  }

  @SuppressWarnings("ReferenceEquality") // An equal copy would be compared member by member.
  private LocalMembership localMembership() {
    if (placedIn != configuration()) {
      localMembership = LocalMembership.in(log, self, diskId);
      placedIn = configuration();
    }
    return localMembership;
  }

  /**
   * Returns the time at which a server without election timers checks whether it was removed,
   * because it is no member and hears no leader; or Long.MAX_VALUE.
   */
  long removalDeadline() {
    return !options.electionTimers() && isMissing() && !isRemoved()
        ? timer.startedAt() + 2 * options.electionTimeout()
        : Long.MAX_VALUE;
  }

  /**
   * Returns the index of the current configuration if it is committed and does not contain the
   * node, or 0.
   */
  long removalOf(NodeId node) {
    boolean removed = isConfigurationCommitted() && !configuration().isMember(node);
    return removed ? log.configurationIndex() : 0;
  }

  /** Changes the role. No other method does. */
  void become(Role next) {
    if (role instanceof Role.Leader leader) {
      leader.leave(this, next);
      ended = null;
      timer.onStepDown();
    }
    role = next;
  }

  /** Makes this leader a follower, and reports the reason. */
  void stepDown(String reason) {
    outbox.add(new Effect.SteppedDown(currentTerm, reason));
    become(new Role.Follower(null));
  }

  /** Raises the commit index to this index, unless it is higher already. */
  void commitTo(long index) {
    if (index > log.lastIndex()) {
      throw new ProtocolViolation(
          "entry " + index + " is committed, but the log ends at " + log.lastIndex());
    }
    commitIndex = Math.max(commitIndex, index);
  }

  /** Returns an unused id for the replication to a follower. Messages carry it as their session. */
  long newReplicationId() {
    lastReplicationId++;
    return lastReplicationId;
  }

  /**
   * Returns the session for the answer to a request, or 0 for a request of an earlier term. Its
   * sender may have restarted and lead the current term, in which it uses the same sessions and
   * rounds again. The answer would then confirm reads that begin later (Q3, R8).
   */
  long sessionOfAnswer(long termOfRequest, long session) {
    return termOfRequest == currentTerm ? session : 0;
  }

  /** Enters a later term. This server has not voted in it yet. */
  void enterTerm(long term) {
    if (term <= currentTerm) {
      throw new ProtocolViolation("term " + currentTerm + " cannot be followed by " + term);
    }
    currentTerm = term;
    votedFor = null;
    timer.onNewTerm();
    restartWait.onNewTerm();
  }

  /** Follows a fork of the log. The term of the fork may be lower than the current one. */
  void enterFork(Fork fork) {
    // A correction stays in its fork, and keeps a term that an operator has raised.
    if (!fork.equals(logId.fork())) {
      logId = new LogId(logId.group(), fork);
      currentTerm = fork.entry().term();
      votedFor = null;
    }
    contact.forget();
    timer.onNewFork();
    restartWait.onNewTerm();
    removedAt = 0;
  }

  /** Notes a message from the leader of the current term. */
  void hear(NodeId leader) {
    quiescentFollower.onLeader(leader);
    contact.hear(leader, now, promise());
    removedAt = 0;
    ended = null;
    timer.onLeaderHeard(new Succession(leader, logId.group().value() + currentTerm));
  }

  /**
   * Returns the time for which this server helps to elect no other leader after it has heard one.
   * The promise must be on disk first, because it also holds after a restart with other settings
   * (Q15). A distrusted leader gets no new promise, so that its lease ends.
   */
  long promise() {
    if (contact.distrusts(currentTerm)) {
      return 0;
    }
    return Math.min(wantedPromise(), persistence.durablePromise());
  }

  /** Returns the promise that the current settings require. */
  long wantedPromise() {
    return options.lease() ? options.electionTimeout() : 0;
  }

  @Override
  public int preferred() {
    ClusterConfiguration configuration = configuration();
    if (diskFull || applyStall.isStuck(now) || options.witness()) {
      return Math.max(0, configuration.voters().size() - 1);
    }
    if (digestStatus.isMarkedDiverged() || applyStall.isLagging()) {
      return configuration.voters().size();
    }
    boolean hasPreferredEnded = ended != null
        && configuration.voters().contains(ended)
        && configuration.member(ended).priority() > configuration.member(self).priority();
    return localMembership().higherPriorities() - (hasPreferredEnded ? 1 : 0);
  }

  /** Notes that the process of a server has ended, which matters if it is the leader. */
  void onProcessEnded(NodeId server) {
    ended = server.equals(role.leader()) ? server : ended;
  }

  /**
   * Brings the election of an unconfirmed follower forward, unless it has a leader or has just
   * voted. If all servers have started, only the best log can win, and only in the highest term.
   */
  void hastenAfterStart() {
    if (!restartWait.isConfirmed()
        && role instanceof Role.Follower
        && role.leader() == null
        && (votedFor == null || restartWait.isInFirstTerm())) {
      timer.hastenElection();
    }
  }

  /** Asks for a new snapshot of the state machine. A witness has none, so it asks for nothing. */
  void requestSnapshot(SnapshotNeed need) {
    if (!options.witness()) {
      outbox.add(new Effect.SnapshotNeeded(need));
    }
  }

  /** Appends an entry to the log, and has it written to the disk. */
  void append(LogEntry entry) {
    log.append(entry);
    persistence.append(entry);
    clocks.onEntry(entry.time(), now);
  }

  /** Sends a message that acknowledges the log up to this index, once that part is on disk. */
  void acknowledge(Message message, long index) {
    if (index <= persistence.durableIndex()) {
      send(message);
    } else {
      persistence.promise(message);
    }
  }

  /**
   * Sends a message that relies on no unwritten entry. It leaves at once if the current term and
   * vote are on disk. Otherwise it waits for them: after a crash, this server could vote twice in
   * the same term.
   */
  void send(Message message) {
    if (persistence.isDurable(this)) {
      outbox.send(message);
    } else {
      persistence.promise(message);
    }
  }
}
