// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.RaftStatus;
import io.quorate.TimedStateMachine;
import io.quorate.testing.simulation.time.WallClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link TestCluster#skip}. Idle time costs heartbeats, so the wall clocks of
 * all servers jump to just before the next deadline, and the cluster runs through the rest. The
 * monotonic clocks do not jump, or each jump would start an election.
 */
final class TimeSkip {
  /** A server reads its wall clock every 100 ms, and a message takes a few. */
  private static final Duration CLOCK_DELAY = Duration.ofMillis(200);

  private final TestCluster<?, ?, ?> cluster;
  private final TestServers<?, ?, ?> servers;
  private final WallClock clock;

  /** Time after a jump within which the leader knows the new clocks of its followers. */
  private final Duration margin;

  /** Longest wait for a leader or for a timer that is due, since neither may ever come. */
  private final Duration maxWait;

  TimeSkip(TestCluster<?, ?, ?> cluster, TestServers<?, ?, ?> servers) {
    this.cluster = cluster;
    this.servers = servers;
    clock = servers.wallClock();
    margin = servers.config().heartbeatInterval().multipliedBy(2).plus(CLOCK_DELAY);
    maxWait = servers.config().electionTimeout().multipliedBy(30);
  }

  void run(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException("time cannot go back by " + duration.negated());
    }
    Instant end = now().plusMillis(duration.toMillis());
    // A command that the test has not waited for may set a deadline.
    cluster.advance(atMost(margin, end));
    while (now().isBefore(end)) {
      cluster.runUntil(this::isIdle, atMost(maxWait, end));
      Instant deadline = nextDeadline();
      Instant next =
          deadline != null && deadline.isAfter(now()) && deadline.isBefore(end) ? deadline : end;
      clock.leap(Math.max(0, Duration.between(now(), next).minus(margin).toMillis()));
      cluster.advance(Duration.between(now(), next));
    }
  }

  private Duration atMost(Duration duration, Instant end) {
    Duration left = Duration.between(now(), end);
    return left.compareTo(duration) < 0 ? left : duration;
  }

  /** Returns whether a leader has applied its whole log, and has no timer that is due. */
  private boolean isIdle() {
    Optional<RaftStatus> leader = servers.leader().map(id -> servers.node(id).status());
    if (leader.isEmpty() || leader.get().lastApplied() < leader.get().lastIndex()) {
      return false;
    }
    Instant deadline = nextDeadline();
    return deadline == null || deadline.isAfter(now());
  }

  /** Returns the next deadline in the leader's state, rounded up to a millisecond, or null. */
  private @Nullable Instant nextDeadline() {
    Object machine = servers.leader().map(servers::stateMachine).orElse(null);
    Instant deadline =
        machine instanceof TimedStateMachine<?, ?> timed ? timed.nextDeadline() : null;
    return deadline == null || deadline.getEpochSecond() == Instant.MAX.getEpochSecond()
        ? null
        : deadline.plusNanos(Math.floorMod(-deadline.getNano(), 1_000_000));
  }

  private Instant now() {
    return Instant.ofEpochMilli(clock.millis());
  }
}
