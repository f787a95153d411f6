// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftMetrics;
import io.quorate.RaftMetrics.Total;
import io.quorate.StateMachine;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.RaftRole;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.context.NodeEvent.RoleChanged;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The measurements of a node whose work takes a known time. */
class MetricsCollectorTest {
  private static final long MILLI = 1_000_000;

  private static Duration millis(long millis) {
    return Duration.ofMillis(millis);
  }

  @Test
  @DisplayName("a command takes the time from its proposal to its result")
  void commands() {
    List<SteppedNode> self = new ArrayList<>();
    StateMachine<String, String> slow = entry -> {
      self.get(0).workers.stall(3 * MILLI);
      return entry.command();
    };
    SteppedNode node = new SteppedNode(Codec.utf8(), slow).leading();
    self.add(node);
    RaftMetrics before = node.node.metrics();
    node.storage.duringWrites(() -> node.workers.stall(2 * MILLI));
    node.propose("x");
    node.propose("y");
    assertThat(node.node.metrics().pendingBytes()).isPositive();
    node.workers.runAll();

    RaftMetrics after = node.node.metrics();
    assertThat(after.commands().total()).isEqualTo(new Total(2, millis(5 + 8)));
    assertThat(after.commands().median()).isBetween(millis(5), millis(6));
    assertThat(after.commands().longest()).isBetween(millis(8), millis(9));
    assertThat(after.applied().count() - before.applied().count()).isEqualTo(2);
    assertThat(after.applied().time().minus(before.applied().time())).isEqualTo(millis(6));
    assertThat(after.syncs().total().time().minus(before.syncs().total().time()))
        .isEqualTo(
            millis(2 * (after.syncs().total().count() - before.syncs().total().count())));
    assertThat(after.syncs().longest()).isBetween(millis(2), Duration.ofNanos(2_250_000));
    assertThat(after.pendingBytes()).isZero();
    assertThat(after.logEntries()).isEqualTo(node.node.status().lastIndex());
    assertThat(after.unappliedEntries()).isZero();
  }

  @Test
  @DisplayName("fast commands share readings of the clock")
  void manyCommands() {
    SteppedNode node = new SteppedNode(A).leading();
    node.storage.duringWrites(() -> node.workers.stall(MILLI));
    for (int i = 0; i < 1_000; i++) {
      node.propose("x");
    }
    node.workers.runAll();
    assertThat(node.node.metrics().commands().total())
        .isEqualTo(new Total(1_000, Duration.ofSeconds(1)));
  }

  @Test
  @DisplayName("commands without a result are counted by what their callers know")
  void outcomes() {
    SteppedNode node = new SteppedNode(Codec.utf8(), entry -> {
      throw new IllegalArgumentException("no");
    });
    node.leading().propose("x");
    node.workers.runAll();
    assertThat(node.node.metrics().failedCommands()).isEqualTo(1);

    SteppedNode leader = new SteppedNode(A, B, C).leading();
    leader.propose("appended");
    leader.workers.runAll();
    assertThat(leader.node.metrics().followerLag())
        .isEqualTo(leader.node.status().lastIndex());
    leader.workers.pass(CONFIG.requestTimeout().toNanos());
    assertThat(leader.node.metrics().unknownCommands()).isEqualTo(1);

    SteppedNode follower = new SteppedNode(A, B, C);
    follower.propose("never sent");
    follower.workers.pass(CONFIG.requestTimeout().toNanos() + 100 * MILLI);
    assertThat(follower.node.metrics().refusedCommands()).isEqualTo(1);
    assertThat(follower.node.metrics().commands().total().count()).isZero();
  }

  @Test
  @DisplayName("a snapshot is counted, and its age begins")
  void snapshot() {
    SteppedNode node = new SteppedNode(CONFIG, MemorySnapshotStore.create(), new StateMachine<>() {
      @Override
      public String apply(Entry<String> entry) {
        return "";
      }

      @Override
      public Capture snapshot() {
        return out -> {};
      }

      @Override
      public void restore(InputStream in) {
        throw new UnsupportedOperationException("no test restores this state");
      }
    });
    node.leading().workers.pass(10 * MILLI);
    assertThat(node.node.metrics().snapshotAge()).isGreaterThanOrEqualTo(millis(10));
    CompletableFuture<?> snapshot = node.node.snapshot();
    node.workers.runAll();
    assertThat(snapshot).isCompleted();
    node.workers.pass(7 * MILLI);

    assertThat(node.node.metrics().snapshots().count()).isEqualTo(1);
    assertThat(node.node.metrics().snapshotAge()).isEqualTo(millis(7));
  }

  @Test
  @DisplayName("an election takes the time in which the node knows no leader")
  void elections() {
    SteppedWorkers workers = new SteppedWorkers();
    ElectionMeter meter = new ElectionMeter("a", workers);
    workers.stall(5 * MILLI);
    meter.on(new RoleChanged(RaftRole.CANDIDATE, 1, null));
    workers.stall(5 * MILLI);
    meter.on(new RoleChanged(RaftRole.FOLLOWER, 1, B));
    assertThat(meter.elections().total()).isEqualTo(new Total(1, millis(10)));

    workers.stall(100 * MILLI);
    meter.on(new RoleChanged(RaftRole.FOLLOWER, 1, B));
    meter.on(new RoleChanged(RaftRole.FOLLOWER, 2, C));
    assertThat(meter.elections().total()).isEqualTo(new Total(2, millis(10)));

    meter.on(new RoleChanged(RaftRole.CANDIDATE, 3, null));
    workers.stall(5 * MILLI);
    meter.on(new RoleChanged(RaftRole.LEADER, 3, A));
    assertThat(meter.elections().total()).isEqualTo(new Total(3, millis(15)));
  }
}
