// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.clock.ElectionTimeoutExtension;
import io.quorate.core.quorum.Succession;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The time at which a server that hears no leader starts an election. In the paper, that is a
 * random time from T to 2T after the leader's last message (§5.2). Here, the first election after a
 * leader goes by turns instead (E31), and preferred voters go first (E27).
 *
 * <pre>
 *   from             to        when
 *   any              TURNS     this server hears the leader of its term
 *   TURNS            YIELDED   it grants the pre-vote of a candidate that is ahead
 *   TURNS, YIELDED   RANDOM    a second timeout ends, or it enters another term or fork
 * </pre>
 *
 * <p>The timer does not run on a quiescent follower, or if the application holds the elections.
 */
final class ElectionTimer {
  /** What the timer asks about its server. */
  interface Server {
    long now();

    ClusterConfiguration configuration();

    /** Returns the number of voters that should lead rather than this server. */
    int preferred();

    boolean isPreCandidate();
  }

  private enum Phase {
    /** The timeout ends with this server's turn, in which it asks for pre-votes. */
    TURNS,
    /** This server has put off its turn, which it does only once for each leader. */
    YIELDED,
    /** The timeout is random. */
    RANDOM
  }

  /** Collects the evidence of slow disks, which extend an election. */
  final ElectionTimeoutExtension extension;

  private final NodeId self;
  private final CoreOptions options;
  private final RandomGenerator random;
  private final LeaderContact contact;
  private final Server server;
  private final long timeout;
  private Phase phase = Phase.RANDOM;
  private long deadline;

  /** End of the timeout without its random part or its turn. */
  private long earliest;

  /** Time at which the timer would have started, if the application holds the elections. */
  private long startedAt;

  private int timeouts;

  /** Order of the turns after the last leader. */
  private Succession succession;

  /** Creates a timer, which {@link #restart} must start. */
  ElectionTimer(
      NodeId self,
      CoreOptions options,
      RandomGenerator random,
      LeaderContact contact,
      Server server) {
    this.self = self;
    this.options = options;
    this.random = random;
    this.contact = contact;
    this.server = server;
    this.timeout = options.electionTimeout();
    long longestWrite = options.waitsForSlowVotes() ? options.maxWriteStall() : 0;
    this.extension = new ElectionTimeoutExtension(timeout, longestWrite);
    this.succession = new Succession(self, 0);
  }

  long deadline() {
    return deadline;
  }

  boolean isRunning() {
    return deadline != Long.MAX_VALUE;
  }

  /** Returns the number of timeouts since this server last heard a leader, or yielded its turn. */
  int timeouts() {
    return timeouts;
  }

  /** Returns whether this server waits for its turn, or asks for pre-votes in it. */
  boolean isFirstAttempt() {
    return phase != Phase.RANDOM && timeouts == (server.isPreCandidate() ? 1 : 0);
  }

  /** Returns the leader after which the turns go. */
  NodeId lastLeader() {
    return succession.leader();
  }

  long startedAt() {
    return startedAt;
  }

  /** Notes a message from the leader of the current term (E6, E7). */
  void onLeaderHeard(Succession turns) {
    timeouts = 0;
    extension.onLeaderKnown();
    succession = turns;
    phase = options.electsByTurns() && options.electionTimers() ? Phase.TURNS : Phase.RANDOM;
    awaitTurn();
  }

  /** Notes that this server leads no longer. */
  void onStepDown() {
    timeouts = 0;
    extension.onLeaderKnown();
    restart();
  }

  void onTimeout() {
    timeouts++;
    phase = timeouts > 1 ? Phase.RANDOM : phase;
  }

  void onNewTerm() {
    phase = Phase.RANDOM;
  }

  void onNewFork() {
    phase = Phase.RANDOM;
    timeouts = 0;
  }

  /**
   * Starts a new timeout. It is a random time from T to 2T, plus T for each voter with a higher
   * priority. This addition halves with each timeout that ends without a leader, so that the other
   * voters get their turn if the preferred ones are gone (E27).
   */
  void restart() {
    if (!options.electionTimers()) {
      deadline = Long.MAX_VALUE;
      startedAt = server.now();
      return;
    }
    long delayNanos = (long) (server.preferred() >> Math.min(timeouts, 30)) * timeout;
    // A server that restarts with a shorter timeout still keeps its earlier, longer promise.
    earliest = afterPromise(server.now() + timeout) + delayNanos;
    deadline = earliest + random.nextLong(timeout);
  }

  /** Stops the timer until the next restart, because the group is quiescent. */
  void stop() {
    deadline = Long.MAX_VALUE;
  }

  /**
   * Starts the stopped timer, because a request is about to wake the leader. A late heartbeat may
   * have stopped it for a leader that has returned with an empty disk, and will never campaign. The
   * timeout is 4T longer, because a request and its answer may be slow.
   */
  void awaitWakeUp() {
    restart();
    deadline += 4 * timeout;
  }

  /** Notes bytes of an incomplete message from the leader, which never shorten the timeout. */
  void onBytes() {
    long before = deadline;
    awaitTurn();
    deadline = Math.max(before, deadline);
  }

  /** Starts a new timeout, which ends with this server's turn if it still has one. */
  private void awaitTurn() {
    restart();
    if (isFirstAttempt()) {
      deadline = turn(/* followsTimeout= */ true);
    }
  }

  /** Starts the timeout of an election in which this server has voted. Slow disks extend it. */
  void awaitVotes() {
    restart();
    if (options.electionTimers()) {
      long spread = extension.spread();
      deadline += extension.extension() + (spread > 0 ? random.nextLong(spread) : 0);
    }
  }

  /**
   * Puts off this server's turn for T/2 to T if an acceptable candidate is ahead in time, in its
   * log or in the ring. Returns whether it did. On slow links and disks an election outlasts a
   * turn, so the next turn would split the votes. A server yields only once, because the candidate
   * may be unable to hear the answers (E31).
   */
  boolean yieldTo(NodeId candidate, boolean hasBetterLog) {
    List<NodeId> voters = server.configuration().voters();
    boolean isAhead = timeouts == 0
        || hasBetterLog
        || succession.turnOf(candidate, voters) < succession.turnOf(self, voters);
    if (!isFirstAttempt() || phase == Phase.YIELDED || !isAhead) {
      return false;
    }
    phase = Phase.YIELDED;
    timeouts = 0;
    long half = timeout / 2 + 1;
    deadline = Math.max(deadline, server.now() + half + random.nextLong(half));
    return true;
  }

  /** Begins the turns as soon as this server's promise allows, because the leader is gone. */
  void hastenTurn() {
    if (isFirstAttempt() && phase == Phase.TURNS) {
      earliest = afterPromise(server.now()) + server.preferred() * (timeout / 4);
      deadline = Math.min(deadline, turn(contact.isPromised(server.now())));
    }
  }

  /**
   * Brings the next election forward, because the leader is gone. The short delay is random, so
   * that two servers seldom ask for votes at the same time. Preferred voters begin earlier. A
   * candidate votes for itself, so the delay begins only when its promise has ended (Q15).
   */
  void hastenElection() {
    if (options.electionTimers()) {
      long quarter = Math.max(1, timeout / 4);
      long wait = random.nextLong(quarter) + server.preferred() * quarter;
      deadline = Math.min(deadline, afterPromise(server.now()) + wait);
    }
  }

  /** Drops the random part of a running timeout, which only keeps rivals apart. */
  void skipRandomWait() {
    if (isRunning()) {
      deadline = Math.min(deadline, Math.max(server.now(), earliest));
    }
  }

  /** Returns this time, or the end of the promise to the last leader if that is later. */
  private long afterPromise(long time) {
    return Math.max(time, contact.promisedUntil());
  }

  /**
   * Returns the time of this server's turn. Timeouts and promises end a little later on some
   * voters, so a turn after them waits for a tenth of its length. The end of a process needs no
   * such wait, because a voter answers again when it learns of it.
   */
  private long turn(boolean followsTimeout) {
    List<NodeId> voters = server.configuration().voters();
    long length = Succession.length(voters, timeout, options.heartbeatInterval());
    long start = earliest + (followsTimeout ? length / 10 : 0);
    return start + succession.turnOf(self, voters) * length;
  }
}
