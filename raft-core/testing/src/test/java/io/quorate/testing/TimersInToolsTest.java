// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.ReadConsistency;
import io.quorate.StatePosition;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test tools run timers, watches and keys in virtual time, and find faults of timers. */
@Tag("slow")
final class TimersInToolsTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final long SEED = SimulationFindsHooksTest.SEED;

  @Test
  void aWatchEndsWithATimerOfTheNextLeader() {
    try (var cluster = TestCluster.start(3, 1, Alarms::new, Codec.int64())) {
      cluster.propose(20_000L);
      cluster.crash(cluster.leader());
      NodeId server = cluster.leader();
      Alarms alarms = cluster.stateMachine(server);
      var watch =
          cluster.node(server).readWhen(() -> Optional.of(alarms.rung).filter(n -> n > 0), HOUR);

      cluster.advance(Duration.ofSeconds(10));
      assertThat(watch).isNotDone();
      assertThat(watch.join()).contains(1L);
      var indexed = cluster.node(server).readIndexed(() -> alarms.rung, ReadConsistency.LOCAL);
      assertThat(indexed.join().index()).isEqualTo(cluster.node(server).status().lastApplied());
    }
  }

  @Test
  void theWaitForReadinessTakesVirtualTime() throws Exception {
    try (var cluster = TestCluster.start(3, 1, Alarms::new, Codec.int64())) {
      var node = cluster.node(cluster.servers().get(0));
      cluster.isolate(node.id());
      assertThatThrownBy(() -> node.awaitReady(Duration.ofSeconds(90)))
          .isInstanceOf(TimeoutException.class)
          .hasMessageContaining("n1 waits for a leader");
      assertThat(cluster.now()).isEqualTo(Duration.ofSeconds(90));

      cluster.heal();
      node.awaitReady();
      assertThat(node.health().ready()).isTrue();
    }
  }

  @Test
  void aCancelledWatchIsFreed() {
    try (var cluster = TestCluster.start(1, 1, Alarms::new, Codec.int64())) {
      var node = cluster.node(cluster.leader());
      var watch = node.readWhen(Optional::empty, HOUR);
      cluster.advance(Duration.ofSeconds(1));
      assertThat(node.metrics().pendingBytes()).isPositive();

      watch.cancel(true);
      assertThat(node.metrics().pendingBytes()).isZero();
    }
  }

  @Test
  void aKeyCountsOnAllServersForItsTime() {
    Duration keep = Duration.ofSeconds(20);
    try (var cluster =
        TestCluster.start(3, 1, Alarms::new, Codec.int64()).keys(Codec.int64(), keep)) {
      for (NodeId server : cluster.servers()) {
        assertThat(cluster.node(server).proposeOnce("a", 5L).join().result()).isEqualTo(1);
      }
      cluster.advance(keep);
      assertThat(cluster.node(cluster.leader()).proposeOnce("a", 5L).join().result())
          .isEqualTo(2);
    }
  }

  @Test
  void aTimerFiresInFiles(@TempDir Path directory) {
    try (var cluster = TestCluster.startOnDisk(
        1, 1, RaftConfig.DEFAULT, directory, Alarms.InFile::new, Codec.int64())) {
      cluster.propose(5000L);
      cluster.runUntil(() -> cluster.read(alarms -> alarms.rung) == 1);
    }
  }

  @Test
  void correctTimersPassTheSimulation() {
    for (var simulation : List.of(
        Simulation.of(new Alarms.Clients<>(Alarms::new)),
        Simulation.of(new Alarms.FileClients()))) {
      SimulationReport report = simulation.nodes(3).seeds(SEED, SEED).run();
      report.requireNoFailures();
      assertThat(report.calls().get("onTime")).isPositive();
    }
  }

  private static String failureOf(Supplier<Alarms> alarms) {
    return SimulationFindsHooksTest.failureOf(new Alarms.Clients<>(alarms));
  }

  @Test
  void theSimulationFindsAnOnTimeThatIsNotDeterministic() {
    AtomicLong clock = new AtomicLong();
    assertThat(failureOf(() -> new Alarms() {
          @Override
          public void onTime(Instant now) {
            super.onTime(now);
            rung += clock.incrementAndGet();
          }
        }))
        .contains("onTime() is not deterministic");
  }

  @Test
  void theSimulationFindsADeadlineThatRestoreForgets() {
    assertThat(failureOf(() -> new Alarms() {
          @Override
          public void restore(InputStream in, StatePosition position) throws IOException {
            super.restore(in, position);
            deadlines.clear();
          }
        }))
        .contains("nextDeadline() differs", "restore does not set it");
  }

  @Test
  void theSimulationFindsADeadlineThatStays() {
    assertThat(failureOf(() -> new Alarms() {
          @Override
          public void onTime(Instant now) {}
        }))
        .contains("It must handle all that is due");
  }
}
