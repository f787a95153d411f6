// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftStatus;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The snapshots of a single server that restarts. */
@Tag("slow")
class RestartedStateTest {
  private static final NodeId SELF = NodeId.of("n1");

  /** Stands for a database: the same object serves each start of the server. */
  private static final class Database implements StateMachine<Long, Long> {
    boolean isDurable = true;
    long index;
    long sum;
    int restores;

    @Override
    public Long apply(Entry<Long> entry) {
      if (entry.command() < 0) {
        throw new IllegalArgumentException("negative");
      }
      index = entry.index();
      sum += entry.command();
      return sum;
    }

    @Override
    public long lastApplied() {
      return isDurable ? index : NOT_DURABLE;
    }

    @Override
    public Capture snapshot() {
      long[] copy = {index, sum};
      return out -> {
        DataOutputStream data = new DataOutputStream(out);
        data.writeLong(copy[0]);
        data.writeLong(copy[1]);
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      DataInputStream data = new DataInputStream(in);
      index = data.readLong();
      sum = data.readLong();
      restores++;
    }
  }

  private final Database database = new Database();

  private TestCluster<Long, Long, Database> start(SnapshotPolicy.Builder policy) {
    RaftConfig config = RaftConfig.builder().snapshots(policy.build()).build();
    return TestCluster.start(1, 1, config, () -> database, Codec.int64());
  }

  private static void restart(TestCluster<Long, Long, ?> cluster) {
    cluster.crash(SELF);
    cluster.restart(SELF);
    cluster.read(state -> 0);
  }

  private static void snapshot(TestCluster<Long, Long, ?> cluster) {
    cluster.await(cluster.node(SELF).snapshot());
    cluster.settle();
  }

  static Stream<SnapshotPolicy.Builder> policies() {
    return Stream.of(
        SnapshotPolicy.ON_DEMAND.toBuilder().everyEntries(25),
        SnapshotPolicy.ON_DEMAND.toBuilder().everyBytes(2500),
        SnapshotPolicy.ON_DEMAND.toBuilder().every(Duration.ofSeconds(25)));
  }

  /** Restarts the server more often than snapshots are due. */
  private void assertRegularSnapshots(SnapshotPolicy.Builder policy) {
    try (TestCluster<Long, Long, Database> cluster = start(policy)) {
      for (int life = 0; life < 8; life++) {
        for (int i = 0; i < 10; i++) {
          cluster.propose(1L);
          cluster.advance(Duration.ofSeconds(1));
        }
        RaftStatus status = cluster.node(SELF).status();
        assertThat(status.lastIndex() - status.snapshotIndex()).isLessThan(30);
        assertThat(status.snapshotIndex() == 0).isEqualTo(life < 2);
        restart(cluster);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("policies")
  @DisplayName("the policy counts from the last snapshot, for a state on disk")
  void onDisk(SnapshotPolicy.Builder policy) {
    assertRegularSnapshots(policy);
  }

  @ParameterizedTest
  @MethodSource("policies")
  @DisplayName("the policy counts from the last snapshot, for a state in memory")
  void inMemory(SnapshotPolicy.Builder policy) {
    database.isDurable = false;
    assertRegularSnapshots(policy);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 100})
  @DisplayName("a state on disk that lacks no command is not replaced")
  void lacksNothing(long trailing) {
    try (TestCluster<Long, Long, Database> cluster =
        start(SnapshotPolicy.builder().trailingEntries(trailing))) {
      cluster.propose(5L);
      restart(cluster);
      restart(cluster);
      snapshot(cluster);
      restart(cluster);
      assertThat(cluster.propose(1L).result()).isEqualTo(6);
      assertThat(database.restores).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 100})
  @DisplayName("a state on disk that lacks a command of the snapshot is replaced")
  void behind(long trailing) {
    try (TestCluster<Long, Long, Database> cluster =
        start(SnapshotPolicy.builder().trailingEntries(trailing))) {
      long index = cluster.propose(5L).index();
      cluster.propose(10L);
      assertThatThrownBy(() -> cluster.propose(-1L)).hasMessageContaining("negative");
      cluster.propose(20L);
      snapshot(cluster);
      cluster.advance(Duration.ofSeconds(1));
      database.index = index;
      database.sum = 5;
      restart(cluster);
      assertThat(cluster.propose(1L).result()).isEqualTo(36);
      assertThat(database.restores).isOne();
    }
  }

  @Test
  @DisplayName("a state on disk that lacks only a failed command is not replaced")
  void lacksFailedCommand() {
    try (TestCluster<Long, Long, Database> cluster = start(SnapshotPolicy.builder())) {
      cluster.propose(5L);
      assertThatThrownBy(() -> cluster.propose(-1L)).hasMessageContaining("negative");
      cluster.settle();
      snapshot(cluster);
      restart(cluster);
      assertThat(cluster.propose(1L).result()).isEqualTo(6);
      assertThat(database.restores).isZero();
    }
  }

  @Test
  @DisplayName("a state on disk that is empty gets the snapshot")
  void empty() {
    try (TestCluster<Long, Long, Database> cluster = start(SnapshotPolicy.builder())) {
      cluster.propose(5L);
      snapshot(cluster);
      database.index = 0;
      database.sum = 0;
      restart(cluster);
      assertThat(database.sum).isEqualTo(5);
      assertThat(database.restores).isOne();
    }
  }
}
