// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.model.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@link TestCluster#skip} gives the timers and expiries of a long time, without its heartbeats.
 */
final class TimeSkipTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration MONTH = Duration.ofDays(30);
  private static final long ON_TIME_MILLIS = 50;

  /** Alarms that note how late they ring. */
  private static class Noted extends Alarms {
    final List<Long> delays = new ArrayList<>();
    Instant lastCommand = Instant.EPOCH;

    @Override
    public Long apply(Entry<Long> entry) {
      lastCommand = entry.time();
      return super.apply(entry);
    }

    @Override
    public void onTime(Instant now) {
      delays.add(now.toEpochMilli() - deadlines.first());
      super.onTime(now);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  void eachTimerFiresAtItsOwnTime(int size) {
    try (var cluster = TestCluster.start(size, size, Noted::new, Codec.int64())) {
      for (int days : new int[] {20, 1, 40, 7}) {
        cluster.propose(DAY.toMillis() * days);
      }
      Instant start = cluster.read(alarms -> alarms.lastCommand);
      long term = cluster.latestTermLed();

      cluster.skip(MONTH);

      for (NodeId server : cluster.servers()) {
        assertThat(cluster.node(server).health()).hasToString("live, ready, no findings");
        assertOnTime(cluster.stateMachine(server), 3);
      }
      cluster.propose(DAY.toMillis());
      assertThat(cluster.<Instant>read(alarms -> alarms.lastCommand))
          .isBetween(start.plus(MONTH), start.plus(MONTH).plusMillis(ON_TIME_MILLIS));
      assertThat(cluster.latestTermLed()).isEqualTo(term);
      assertThat(cluster.now()).as("time with heartbeats").isLessThan(Duration.ofSeconds(10));
    }
  }

  @Test
  void aTimerThatSetsTheNextOneFiresEachDay() {
    class Daily extends Noted {
      @Override
      public void onTime(Instant now) {
        super.onTime(now);
        deadlines.add(now.plus(DAY).toEpochMilli());
      }
    }
    try (var cluster = TestCluster.start(3, 1, Daily::new, Codec.int64())) {
      var unawaited = cluster.node(cluster.leader()).propose(DAY.toMillis() / 2);
      cluster.skip(MONTH);
      assertThat(unawaited).isCompleted();
      assertOnTime(cluster.stateMachine(cluster.leader()), 30);
    }
  }

  @Test
  void theNextLeaderFiresTheTimersAndARestartedServerHasTheTime() {
    try (var cluster = TestCluster.start(3, 1, Noted::new, Codec.int64())) {
      cluster.propose(DAY.toMillis());
      cluster.propose(DAY.toMillis() * 2);
      NodeId first = cluster.leader();
      cluster.crash(first);
      cluster.skip(MONTH);

      cluster.restart(first);
      cluster.settle();
      cluster.crash(cluster.leader());
      cluster.propose(DAY.toMillis());
      cluster.skip(MONTH);
      assertOnTime(cluster.stateMachine(first), 3);
    }
  }

  @Test
  void withoutALeaderTimersFireLate() {
    try (var cluster = TestCluster.start(3, 1, Noted::new, Codec.int64())) {
      cluster.propose(DAY.toMillis());
      cluster.servers().forEach(cluster::isolate);
      cluster.skip(MONTH);
      assertThat(cluster.servers()).allMatch(id -> cluster.stateMachine(id).rung == 0);

      cluster.heal();
      cluster.propose(DAY.toMillis());
      assertThat(cluster.<Long>read(alarms -> alarms.rung)).isEqualTo(1);
    }
  }

  @Test
  void aDeadlineThatNeverMovesDoesNotSlowTheSkip() {
    class Stuck extends Alarms {
      @Override
      public void onTime(Instant now) {}
    }
    try (var cluster = TestCluster.start(3, 1, Stuck::new, Codec.int64())) {
      cluster.propose(DAY.toMillis());
      cluster.skip(MONTH);
      assertThat(cluster.now()).isLessThan(Duration.ofMinutes(1));
    }
  }

  @Test
  void aKeyExpiresAfterItsTimeAndNotBefore() {
    try (var cluster =
        TestCluster.start(3, 1, Alarms::new, Codec.int64()).keys(Codec.int64(), MONTH)) {
      var node = cluster.node(cluster.leader());
      assertThat(node.proposeOnce("a", 5L).join().result()).isEqualTo(1);
      cluster.skip(MONTH.minusSeconds(1));
      assertThat(node.proposeOnce("a", 5L).join().result()).isEqualTo(1);
      cluster.skip(Duration.ofSeconds(1));
      assertThat(node.proposeOnce("a", 5L).join().result()).isEqualTo(2);
    }
  }

  @Test
  void aStateOnDiskGetsItsTimers(@TempDir Path directory) {
    try (var cluster = TestCluster.startOnDisk(
        3, 1, RaftConfig.DEFAULT, directory, Alarms.InFile::new, Codec.int64())) {
      cluster.propose(DAY.toMillis());
      cluster.skip(MONTH);
      assertThat(cluster.servers()).allMatch(id -> cluster.stateMachine(id).rung == 1);
    }
  }

  @Test
  void aShortSkipIsAnAdvanceAndTimeDoesNotGoBack() {
    try (var cluster = TestCluster.start(3, 1, Alarms::new, Codec.int64())) {
      cluster.skip(Duration.ZERO);
      cluster.skip(Duration.ofMillis(30));
      assertThat(cluster.now()).isEqualTo(Duration.ofMillis(30));
      assertThatIllegalArgumentException().isThrownBy(() -> cluster.skip(DAY.negated()));
    }
  }

  private static void assertOnTime(Noted alarms, int count) {
    assertThat(alarms.delays)
        .hasSize(count)
        .allSatisfy(delay -> assertThat(delay).isBetween(0L, ON_TIME_MILLIS));
  }
}
