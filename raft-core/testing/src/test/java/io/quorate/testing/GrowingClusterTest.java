// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.MembershipChangeException;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of membership, snapshots, leadership transfers and reads, in virtual time. */
@Tag("slow")
class GrowingClusterTest {
  /** A sum with snapshots. */
  private static final class Counter implements StateMachine<Long, Long> {
    private long value;
    private int applied;
    private int captured;
    private int restored;

    @Override
    public Long apply(Entry<Long> entry) {
      applied++;
      return value += entry.command();
    }

    @Override
    public Capture snapshot() {
      captured++;
      long present = value;
      return out -> new DataOutputStream(out).writeLong(present);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      value = new DataInputStream(in).readLong();
      restored++;
    }

    long value() {
      return value;
    }
  }

  private static TestCluster<Long, Long, Counter> start(int size, long seed, RaftConfig config) {
    return TestCluster.start(size, seed, config, Counter::new, Codec.int64());
  }

  private static TestCluster<Long, Long, Counter> start(int size, long seed) {
    return start(size, seed, RaftConfig.DEFAULT);
  }

  private static RaftConfig snapshotting() {
    return RaftConfig.builder()
        .snapshots(SnapshotPolicy.builder().everyEntries(10).trailingEntries(2).build())
        .build();
  }

  private static void add(TestCluster<Long, Long, Counter> cluster, int count) {
    for (int i = 0; i < count; i++) {
      cluster.propose(1L);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  @DisplayName("M16: a new server catches up as a learner and then becomes a voter")
  void joins(long seed) {
    try (TestCluster<Long, Long, Counter> cluster = start(3, seed)) {
      add(cluster, 20);
      NodeId fourth = cluster.join();
      List<String> progress = new ArrayList<>();
      CompletableFuture<ClusterConfiguration> change =
          cluster.node(cluster.leader()).change(members -> members.addVoter(fourth), progress::add);
      cluster.runUntil(change::isDone);
      ClusterConfiguration result = change.join();

      assertThat(result.voters()).hasSize(4).contains(fourth);
      assertThat(result.learners()).isEmpty();
      assertThat(result.member(fourth).diskId()).isNotZero();
      cluster.settle();
      assertThat(cluster.stateMachine(fourth).value()).isEqualTo(20);
      assertThat(progress).isNotEmpty().last().asString().contains("caught up");
    }
  }

  @Test
  @DisplayName(
      "M12: a leader that is replaced by a new server transfers its leadership and steps down")
  void replacesTheLeader() {
    try (TestCluster<Long, Long, Counter> cluster = start(3, 9)) {
      add(cluster, 5);
      NodeId old = cluster.leader();
      NodeId fourth = cluster.join();
      cluster.change(change -> change.addVoter(fourth).remove(old));

      cluster.runUntil(() -> !cluster.leader().equals(old));
      RaftStatus status = cluster.node(cluster.leader()).status();
      assertThat(status.configuration().voters()).hasSize(3).contains(fourth).doesNotContain(old);
      add(cluster, 5);
      assertThat(cluster.read(Counter::value)).isEqualTo(10);
      cluster.runUntil(() -> cluster.node(old).status().removed());
    }
  }

  @Test
  @DisplayName(
      "a removed server that has taken a snapshot needs nobody to know that after a restart")
  void removedServerRestartsAlone() {
    RaftConfig config = RaftConfig.builder()
        .snapshots(SnapshotPolicy.builder().trailingEntries(0).build())
        .build();
    try (var cluster = TestCluster.start(3, 9, config, Counter::new, Codec.int64())) {
      add(cluster, 5);
      NodeId old = cluster.leader();
      cluster.change(change -> change.remove(old));
      cluster.runUntil(() -> cluster.node(old).status().removed());
      cluster.await(cluster.node(old).snapshot());
      cluster.advance(Duration.ofSeconds(1));
      assertThat(cluster.node(old).status().firstIndex()).isGreaterThan(5);

      cluster.isolate(old);
      cluster.crash(old);
      cluster.restart(old);
      cluster.advance(Duration.ofSeconds(5));
      assertThat(cluster.node(old).status().removed()).isTrue();
    }
  }

  @Test
  @DisplayName(
      "if a new server never answers, the change fails and the configuration stays the same")
  void newServerNeverAnswers() {
    try (TestCluster<Long, Long, Counter> cluster = start(3, 9)) {
      add(cluster, 1);
      NodeId leader = cluster.leader();
      NodeId nobody = NodeId.of("nobody");

      assertThatThrownBy(() -> cluster.change(change -> change.addVoter(nobody)))
          .isInstanceOf(MembershipChangeException.class)
          .hasMessageContaining("nobody has not answered");
      assertThat(cluster.node(leader).status().configuration().isMember(nobody)).isFalse();
      add(cluster, 1);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @DisplayName(
      "S10: if the log is compacted, a new server gets a snapshot and the entries after it")
  void joinsWithSnapshot(long seed) {
    try (TestCluster<Long, Long, Counter> cluster = start(3, seed, snapshotting())) {
      add(cluster, 55);
      cluster.runUntil(() -> cluster.node(cluster.leader()).status().firstIndex() > 30);
      NodeId fourth = cluster.join();
      cluster.change(change -> change.addVoter(fourth));
      cluster.settle();

      assertThat(cluster.stateMachine(fourth).value()).isEqualTo(55);
      assertThat(cluster.stateMachine(fourth).restored).isPositive();
      assertThat(cluster.stateMachine(fourth).applied).isLessThan(40);
    }
  }

  @Test
  @DisplayName("C7: a restarted server restores its snapshot and applies only the later entries")
  void restartsFromASnapshot() {
    try (TestCluster<Long, Long, Counter> cluster = start(3, 4, snapshotting())) {
      add(cluster, 35);
      cluster.settle();
      cluster.advance(Duration.ofSeconds(1));
      NodeId one = cluster.servers().get(0);
      cluster.crash(one);
      cluster.restart(one);
      cluster.settle();

      assertThat(cluster.stateMachine(one).value()).isEqualTo(35);
      assertThat(cluster.stateMachine(one).applied).isLessThan(30);
    }
  }

  @Test
  @DisplayName("a follower that misses removed entries catches up with a snapshot")
  void returnsAfterCompaction() {
    try (TestCluster<Long, Long, Counter> cluster = start(3, 11, snapshotting())) {
      add(cluster, 3);
      NodeId leader = cluster.leader();
      NodeId away = cluster.servers().stream()
          .filter(id -> !id.equals(leader))
          .findFirst()
          .orElseThrow();
      cluster.crash(away);
      add(cluster, 50);
      cluster.restart(away);
      cluster.settle();

      assertThat(cluster.stateMachine(away).value()).isEqualTo(53);
    }
  }

  @Test
  @DisplayName(
      "R10, F12: a voter with an empty disk does not count until it is removed and added again")
  void lostDisk() {
    try (TestCluster<Long, Long, Counter> cluster = start(3, 5)) {
      add(cluster, 5);
      cluster.advance(Duration.ofSeconds(1));
      NodeId leader = cluster.leader();
      NodeId wiped = cluster.servers().stream()
          .filter(id -> !id.equals(leader))
          .findFirst()
          .orElseThrow();
      cluster.crash(wiped);
      cluster.restartWiped(wiped);
      cluster.runUntil(() -> cluster.node(wiped).status().lostDisk());
      assertThat(cluster.node(leader).status().toString()).contains("lost its disk");
      NodeId third = cluster.servers().stream()
          .filter(id -> !id.equals(leader) && !id.equals(wiped))
          .findFirst()
          .orElseThrow();

      // Without the third server, a majority would need the wiped one.
      cluster.crash(third);
      CompletableFuture<Applied<Long>> write = cluster.node(leader).propose(1L);
      cluster.advance(Duration.ofSeconds(15));
      assertThat(write).isCompletedExceptionally();
      cluster.restart(third);

      add(cluster, 1);
      cluster.change(change -> change.remove(wiped));
      cluster.change(change -> change.addVoter(wiped));
      cluster.settle();
      assertThat(cluster.node(wiped).status().lostDisk()).isFalse();
      cluster.crash(third);
      add(cluster, 1);
    }
  }

  @Test
  @DisplayName("T1: leadership moves to the chosen server, which the future returns")
  void transfers() {
    try (TestCluster<Long, Long, Counter> cluster = start(3, 6)) {
      add(cluster, 3);
      for (NodeId target : cluster.servers()) {
        NodeId leader = cluster.leader();
        NodeId now = cluster.await(cluster.node(leader).transferLeadership(target));
        assertThat(now).isEqualTo(target);
        assertThat(cluster.leader()).isEqualTo(target);
        add(cluster, 1);
      }
      assertThat(cluster.read(Counter::value)).isEqualTo(6);
    }
  }

  @Test
  @DisplayName("Q7, Q16: every server answers linearizable reads, and reads after a given write")
  void readsAnywhere() {
    RaftConfig lease = RaftConfig.builder().leaseReads(true).build();
    try (TestCluster<Long, Long, Counter> cluster = start(3, 8, lease)) {
      add(cluster, 4);
      Applied<Long> write = cluster.propose(1L);
      for (NodeId id : cluster.servers()) {
        RaftNode<Long, Long> node = cluster.node(id);
        Counter state = cluster.stateMachine(id);
        for (ReadConsistency consistency : List.of(
            ReadConsistency.LINEARIZABLE,
            ReadConsistency.LEASE,
            ReadConsistency.atLeast(write.index()),
            ReadConsistency.after(write))) {
          assertThat(cluster.await(node.read(state::value, consistency)))
              .as("%s on %s", consistency, id)
              .isEqualTo(5);
        }
      }
    }
  }

  @Test
  @DisplayName("an invented write does not prove that an entry is committed")
  void inventedWrite() {
    try (TestCluster<Long, Long, Counter> cluster = start(3, 8)) {
      add(cluster, 1);
      NodeId leader = cluster.leader();
      RaftNode<Long, Long> node = cluster.node(leader);
      cluster.isolate(leader);
      CompletableFuture<Applied<Long>> write = node.propose(1000L);
      cluster.advance(Duration.ofMillis(50));
      long lost = node.status().lastIndex();
      Applied<Long> invented = new Applied<>(0L, lost, node.status().term());
      CompletableFuture<Long> read =
          node.read(cluster.stateMachine(leader)::value, ReadConsistency.after(invented));
      cluster.advance(Duration.ofMillis(50));

      assertThat(write).isNotDone();
      assertThat(read).isNotDone();
      assertThat(node.status().commitIndex()).isLessThan(lost);
      assertThat(cluster.stateMachine(leader).value()).isEqualTo(1);
    }
  }

  @Test
  @DisplayName("S14: a request for a snapshot waits while another snapshot is written")
  void secondSnapshotWaits() {
    try (TestCluster<Long, Long, Counter> cluster = start(1, 12)) {
      add(cluster, 3);
      RaftNode<Long, Long> node = cluster.node(cluster.leader());
      CompletableFuture<SnapshotMetadata> first = node.snapshot();
      CompletableFuture<SnapshotMetadata> second = node.snapshot();
      CompletableFuture<SnapshotMetadata> third = node.snapshot();

      assertThat(cluster.await(first).lastIncluded().index()).isPositive();
      assertThat(cluster.await(second)).isEqualTo(cluster.await(third));
    }
  }

  @Test
  @DisplayName("a designated server or its successor takes the snapshots for all")
  void designated() {
    RaftConfig config = RaftConfig.builder()
        .snapshots(SnapshotPolicy.builder()
            .everyEntries(10)
            .trailingEntries(0)
            .designated(List.of(NodeId.of("n2"), NodeId.of("n3")))
            .build())
        .build();
    try (TestCluster<Long, Long, Counter> cluster = start(3, 12, config)) {
      add(cluster, 30);
      cluster.runUntil(() -> cluster.servers().stream()
          .allMatch(id -> cluster.node(id).status().snapshotIndex() >= 10));
      cluster.runUntil(() ->
          cluster.servers().stream().allMatch(id -> cluster.node(id).status().firstIndex() > 10));
      assertThat(cluster.servers())
          .allSatisfy(id -> assertThat(cluster.stateMachine(id).restored).isZero());
      NodeId leader = cluster.leader();
      long last = cluster.await(cluster.node(leader).snapshot()).lastIncluded().index();
      assertThat(last).isGreaterThanOrEqualTo(30);

      NodeId first = NodeId.of("n1");
      int own = cluster.stateMachine(first).captured;
      cluster.crash(NodeId.of("n2"));
      add(cluster, 30);
      cluster.runUntil(() -> cluster.node(first).status().snapshotIndex() > last);
      assertThat(cluster.stateMachine(first).captured).isEqualTo(own);
    }
  }
}
