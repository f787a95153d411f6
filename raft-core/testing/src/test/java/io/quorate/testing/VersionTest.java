// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.MembershipChangeException;
import io.quorate.RaftConfig;
import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A cluster whose servers get another release one after the other. */
class VersionTest {
  /** A sum that counts each command twice from version 2 on. */
  private static final class Sum implements StateMachine<Long, Long> {
    private final int version;
    private long sum;

    Sum(int version) {
      this.version = version;
    }

    @Override
    public int version() {
      return version;
    }

    @Override
    public Long apply(Entry<Long> entry) {
      sum += entry.version() == 1 ? entry.command() : 2 * entry.command();
      return sum;
    }

    @Override
    public Capture snapshot() {
      long now = sum;
      return out -> new DataOutputStream(out).writeLong(now);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      sum = new DataInputStream(in).readLong();
    }
  }

  private static final NodeId N3 = NodeId.of("n3");

  private static TestCluster<Long, Long, Sum> cluster(RaftConfig config) {
    return TestCluster.start(3, 7, config, () -> new Sum(1), Codec.int64());
  }

  private static void install(TestCluster<Long, Long, Sum> cluster, NodeId id, int version) {
    cluster.install(id, () -> new Sum(version), Codec.int64());
    cluster.crash(id);
    cluster.restart(id);
    cluster.runUntil(() -> configuration(cluster).member(id).version() == version);
    cluster.settle();
  }

  private static ClusterConfiguration configuration(TestCluster<Long, Long, Sum> cluster) {
    return cluster.node(cluster.leader()).status().configuration();
  }

  private static List<Long> sums(TestCluster<Long, Long, Sum> cluster) {
    cluster.settle();
    return cluster.servers().stream()
        .map(id -> cluster.stateMachine(id).sum)
        .collect(Collectors.toList());
  }

  @Test
  @DisplayName(
      "a new cluster begins with the version of its state machines, also for later members")
  void begin() {
    try (TestCluster<Long, Long, Sum> cluster =
        TestCluster.start(3, 7, () -> new Sum(2), Codec.int64())) {
      CompletableFuture<Applied<Long>> first = cluster.node(cluster.leader()).propose(1L);
      assertThat(cluster.await(first).result()).isEqualTo(2);
      NodeId added = cluster.join();
      cluster.change(change -> change.addVoter(added));
      assertThat(sums(cluster)).containsExactly(2L, 2L, 2L, 2L);
    }
  }

  @Test
  @DisplayName("M31: an operator raises the version once all members support it, also those down")
  void raise() {
    try (TestCluster<Long, Long, Sum> cluster = cluster(RaftConfig.DEFAULT)) {
      cluster.propose(1L);
      install(cluster, NodeId.of("n1"), 2);
      install(cluster, NodeId.of("n2"), 2);
      cluster.crash(N3);
      assertThatThrownBy(() -> cluster.change(change -> change.version(2)))
          .isInstanceOf(MembershipChangeException.class)
          .hasMessageContaining("[n3] have not announced that they support version 2");

      cluster.restart(N3);
      install(cluster, N3, 2);
      cluster.propose(1L);
      assertThat(cluster.change(change -> change.version(2)).version()).isEqualTo(2);
      cluster.propose(1L);

      assertThat(sums(cluster)).containsExactly(4L, 4L, 4L);
      assertThatThrownBy(() -> cluster.change(change -> change.version(1)))
          .hasMessageContaining("never falls");
      install(cluster, N3, 2);
      assertThat(sums(cluster)).as("after a restart").containsExactly(4L, 4L, 4L);
    }
  }

  @Test
  @DisplayName(
      "the version rises right after the upgrade, before all members have announced theirs")
  void raiseAtOnce() {
    try (TestCluster<Long, Long, Sum> cluster = cluster(RaftConfig.DEFAULT)) {
      cluster.propose(1L);
      for (NodeId id : cluster.servers()) {
        cluster.install(id, () -> new Sum(2), Codec.int64());
        cluster.crash(id);
        cluster.restart(id);
      }
      assertThat(cluster.change(change -> change.version(2)).version()).isEqualTo(2);
    }
  }

  @Test
  @DisplayName("a setting raises the version as soon as all members support it")
  void automatic() {
    RaftConfig config = RaftConfig.builder().automaticVersion(true).build();
    try (TestCluster<Long, Long, Sum> cluster = cluster(config)) {
      for (NodeId id : cluster.servers()) {
        assertThat(cluster.propose(0L).result()).isZero();
        assertThat(cluster.node(id).status().configuration().version()).isEqualTo(1);
        install(cluster, id, 3);
      }
      cluster.runUntil(() -> configuration(cluster).version() == 3);
      cluster.propose(1L);
      assertThat(sums(cluster)).containsExactly(2L, 2L, 2L);
    }
  }

  @Test
  @DisplayName(
      "M32: an older release stops before the first entry of the later version, and says why")
  void older() {
    RaftConfig config = RaftConfig.builder().automaticVersion(true).build();
    try (TestCluster<Long, Long, Sum> cluster = cluster(config)) {
      cluster.propose(1L);
      cluster.servers().forEach(id -> install(cluster, id, 2));
      cluster.runUntil(() -> configuration(cluster).version() == 2);
      cluster.propose(1L);
      cluster.settle();

      cluster.install(N3, () -> new Sum(1), Codec.int64());
      cluster.crash(N3);
      cluster.restart(N3);
      cluster.runUntil(() -> cluster.node(N3).status().stopReason() != null);
      assertThat(cluster.node(N3).status().stopReason())
          .contains("the cluster uses version 2 of the commands")
          .contains("supports only version 1");
      assertThat(cluster.node(N3).health().live()).as("a restart is useless").isTrue();
      assertThat(cluster.stateMachine(N3).sum).isEqualTo(1);

      install(cluster, N3, 2);
      cluster.await(cluster.node(N3).snapshot());
      cluster.install(N3, () -> new Sum(1), Codec.int64());
      cluster.crash(N3);
      assertThatThrownBy(() -> cluster.restart(N3)).hasMessageContaining("install a later release");
    }
  }

  @Test
  @DisplayName("M31: a membership change refuses a new voter that is too old")
  void newVoter() {
    RaftConfig config = RaftConfig.builder().automaticVersion(true).build();
    try (TestCluster<Long, Long, Sum> cluster = cluster(config)) {
      cluster.servers().forEach(id -> install(cluster, id, 2));
      cluster.runUntil(() -> configuration(cluster).version() == 2);
      NodeId old = cluster.join();
      assertThatThrownBy(() -> cluster.change(change -> change.addVoter(old)))
          .isInstanceOf(MembershipChangeException.class)
          .hasMessageContaining("n4 supports only version 1 of the commands");
      assertThat(configuration(cluster).members()).doesNotContain(old);

      cluster.crash(old);
      cluster.install(old, () -> new Sum(2), Codec.int64());
      cluster.restartWiped(old);
      assertThat(cluster.change(change -> change.addVoter(old)).voters()).contains(old);
    }
  }
}
