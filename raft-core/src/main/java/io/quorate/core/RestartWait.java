// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.AwaitedVoters;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.log.RaftLog;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a restarted voter from outvoting an intact copy of the log (E32). The voter's disk may be
 * an older copy, or may have lost its last write. The voter would then help to elect a server that
 * lacks acknowledged entries, or vote a second time in a term.
 *
 * <p>So a server is <em>unconfirmed</em> from its start until it leads, has caught up with a
 * leader, or has waited for {@code restartWait}. A quorum of pre-votes starts an election only if
 * one of these conditions holds too:
 *
 * <ul>
 *   <li>The confirmed voters among them are a quorum.
 *   <li>All voters that still have their disks have granted it. None of them then has a better log,
 *       or remembers a vote in the new term.
 *   <li>The candidate has led its current term, and so has all entries that were committed up to
 *       that term.
 *   <li>The candidate's log is empty, as in the first election of a cluster.
 * </ul>
 *
 * <p>When the wait ends, a candidate that a running voter refuses waits a little longer, so that
 * the better log goes first. That time is limited, because the other voter may be unable to win.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
final class RestartWait {
  private static final long UNKNOWN = -1;

  private final NodeId self;
  private final RaftLog log;
  private final ElectionTimer.Server server;
  private final long electionTimeout;

  /** Time that a voter with a better log gets for its own election. */
  private final long headStart;

  /** Time from which this server is confirmed. */
  private long confirmedAt;

  /** Index up to which this log must match that of the current leader to be confirmed. */
  private long target = UNKNOWN;

  private boolean isInFirstTerm = true;
  private boolean hasLedTerm;

  /** Voters that have granted the current pre-vote, and the times from which they are confirmed. */
  private final Map<NodeId, Long> grants = new TreeMap<>();

  /** Voters whose last answer was a refusal, and its time. */
  private final Map<NodeId, Long> refusals = new TreeMap<>();

  /** Time until which this server lets these voters go first. */
  private long yieldsUntil;

  /** Reason why this rule last held an election back, and the time of that. */
  private @Nullable AwaitedVoters awaited;

  private long awaitedAt;

  RestartWait(NodeId self, CoreOptions options, RaftLog log, ElectionTimer.Server server) {
    this.self = self;
    this.log = log;
    this.server = server;
    this.electionTimeout = options.electionTimeout();
    this.headStart = options.electionTimers() ? 2 * electionTimeout : 0;
    this.yieldsUntil = server.now();
    this.confirmedAt = server.now() + Math.min(options.restartWait(), Message.MAX_COUNT);
  }

  /** Returns the time for which this server stays unconfirmed at most, or 0 if it is confirmed. */
  long rest() {
    return Math.max(0, confirmedAt - server.now());
  }

  boolean isConfirmed() {
    return rest() == 0;
  }

  /** Returns whether this server is still in the term that it found on its disk. */
  boolean isInFirstTerm() {
    return isInFirstTerm;
  }

  /** Notes that this server has entered another term or fork. */
  void onNewTerm() {
    target = UNKNOWN;
    isInFirstTerm = false;
    hasLedTerm = false;
    awaited = null;
  }

  void onElected() {
    confirmedAt = server.now();
    yieldsUntil = server.now();
    hasLedTerm = true;
  }

  /**
   * Notes a request of the current leader. The first one reaches at least as far as this server has
   * acknowledged entries to that leader. Later ones do not move the target, or a follower under
   * load might never reach it.
   */
  void onAppendEntries(AppendEntries request) {
    yieldsUntil = server.now();
    if (target == UNKNOWN) {
      target = Math.max(request.lastIndex(), request.leaderCommit());
    }
  }

  /**
   * Notes that the log equals that of the leader of this term up to this index. Only an entry of
   * the leader's own term proves that no committed entry of an earlier term follows.
   */
  void onMatched(long index, long term) {
    if (!isConfirmed() && index >= target && log.termAt(index) == term) {
      confirmedAt = server.now();
    }
  }

  /** Begins to count pre-votes, with that of this server. */
  void onPreElection() {
    grants.clear();
    onGranted(self, rest());
  }

  void onGranted(NodeId voter, long unconfirmedNanos) {
    grants.put(voter, server.now() + unconfirmedNanos);
  }

  /** Notes an answer to a pre-vote, also if it does not count. */
  void onAnswer(NodeId voter, boolean isGranted) {
    if (isGranted) {
      refusals.remove(voter);
    } else {
      refusals.put(voter, server.now());
    }
  }

  private boolean isRefusing(NodeId voter) {
    Long at = refusals.get(voter);
    return at != null && server.now() - at < headStart;
  }

  boolean hasGranted(NodeId voter) {
    return grants.containsKey(voter);
  }

  /**
   * Returns whether this server may campaign, after a quorum has granted its pre-vote.
   *
   * @param lostDisks voters that answer from another disk
   */
  boolean allowsElection(List<NodeId> lostDisks) {
    // The voters that are confirmed first have the highest numbers here.
    long untilQuorum = -Quorum.committedIndex(
        server.configuration(),
        voter ->
            hasGranted(voter) ? server.now() - grants.getOrDefault(voter, 0L) : -Long.MAX_VALUE);
    List<NodeId> missing = server.configuration().allVoters().stream()
        .filter(voter -> !hasGranted(voter) && !lostDisks.contains(voter))
        .toList();
    long wait = untilQuorum;
    if (untilQuorum > 0) {
      yieldsUntil = server.now() + headStart;
    } else if (missing.stream().anyMatch(this::isRefusing)) {
      wait = yieldsUntil - server.now();
    }
    boolean allows = wait <= 0 || missing.isEmpty() || hasLedTerm || log.lastIndex() == 0;
    awaited = allows ? null : new AwaitedVoters(missing, wait);
    awaitedAt = server.now();
    return allows;
  }

  /**
   * Returns the voters for which this pre-candidate waits, or null. The answer outlasts the start
   * of the next pre-election, which has no quorum for a moment.
   */
  @Nullable
  AwaitedVoters awaited() {
    return server.isPreCandidate() && server.now() - awaitedAt < electionTimeout ? awaited : null;
  }
}
