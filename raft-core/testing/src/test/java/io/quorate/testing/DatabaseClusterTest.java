// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.ReadConsistency;
import io.quorate.ReadTimeoutException;
import io.quorate.SnapshotPolicy;
import io.quorate.StatePosition;
import io.quorate.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three servers whose states are in databases. */
@Tag("slow")
class DatabaseClusterTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  /** A sum that notes the calls which concern its whole state. */
  private static final class Sum implements DurableStateMachine<Long, Long> {
    final List<String> calls = new ArrayList<>();
    long value;
    boolean isFull;
    boolean isLazy;
    boolean isStrict;
    StatePosition position = StatePosition.NONE;

    @Override
    public Long apply(Entry<Long> entry) {
      if (isStrict && entry.command() > 1) {
        throw new IllegalStateException("too much");
      }
      value += entry.command();
      return value;
    }

    @Override
    public StatePosition position() {
      return position;
    }

    @Override
    public void endBatch(StatePosition last) {
      position = last;
    }

    @Override
    public void sync() {}

    @Override
    @SuppressWarnings("NullAway") // A user's mistake.
    public Capture snapshot(StatePosition position) {
      calls.add("snapshot");
      if (isFull) {
        throw new IllegalStateException("no room for a checkpoint");
      }
      if (isLazy) {
        return null;
      }
      long copy = value;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in, StatePosition position) throws IOException {
      calls.add("restore");
      value = new DataInputStream(in).readLong();
    }

    @Override
    public void onClosed() {
      calls.add("closed");
    }
  }

  private final TestCluster<Long, Long, Sum> cluster = TestCluster.start(
      3,
      1,
      RaftConfig.builder()
          .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder()
              .everyEntries(10)
              .trailingEntries(0)
              .build())
          .build(),
      Sum::new,
      Codec.int64());
  private final NodeId leader = cluster.leader();
  private final NodeId follower =
      cluster.servers().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();

  /** Adds 1 ten times a second. */
  private void add(int times) {
    for (int i = 0; i < times; i++) {
      cluster.propose(1L);
      cluster.advance(Duration.ofMillis(100));
    }
  }

  @Test
  @DisplayName("an outage costs no copy, and the follower then catches up with one under load")
  void oneCopy() {
    add(20);
    cluster.isolate(follower);
    add(200);
    assertThat(cluster.node(leader).status().firstIndex()).isGreaterThan(200);
    assertThat(cluster.servers()).allMatch(id -> cluster.stateMachine(id).calls.isEmpty());

    cluster.heal();
    add(100);
    cluster.settle();
    assertThat(cluster.stateMachine(leader).calls).containsExactly("snapshot");
    assertThat(cluster.stateMachine(follower).calls).containsExactly("restore");
    assertThat(cluster.stateMachine(follower).value).isEqualTo(320);
  }

  @Test
  @DisplayName("a restart during the outage of another member costs no copy")
  void restartDuringOutage() {
    add(20);
    cluster.isolate(follower);
    Sum sum = cluster.stateMachine(leader);
    cluster.crash(leader);
    cluster.install(leader, () -> sum, Codec.int64());
    cluster.restart(leader);
    add(100);
    assertThat(cluster.node(leader).status().firstIndex()).isGreaterThan(100);
    assertThat(sum.calls).isEmpty();
  }

  @Test
  @DisplayName("a leader that waits for a vote on a command sends its copy to the voter")
  void copyDuringVote() {
    NodeId other = cluster.servers().stream()
        .filter(id -> !id.equals(leader) && !id.equals(follower))
        .findFirst()
        .orElseThrow();
    add(20);
    cluster.isolate(follower);
    add(30);
    cluster.stateMachine(leader).isStrict = true;
    cluster.stateMachine(follower).isStrict = true;
    var _ = cluster.node(other).propose(100L); // It has a session.
    cluster.runUntil(() -> cluster.node(leader).status().stalledIndex() > 0);
    cluster.crash(other);
    cluster.heal();

    cluster.runUntil(() -> cluster.stateMachine(follower).calls.contains("restore"));
    cluster.settle();
    assertThat(cluster.propose(1L).result()).isEqualTo(51);
    assertThat(cluster.stateMachine(leader).calls).containsExactly("snapshot");
  }

  @Test
  @DisplayName("a copy that fails is not repeated at once, and the log is compacted meanwhile")
  void failingCopy() {
    Sum sum = cluster.stateMachine(leader);
    sum.isFull = true;
    cluster.isolate(follower);
    add(30);
    cluster.heal();
    add(100);
    assertThat(sum.calls).hasSizeBetween(2, 5);
    assertThat(cluster.node(leader).status().firstIndex()).isGreaterThan(110);

    sum.isFull = false;
    cluster.settle();
    assertThat(cluster.stateMachine(follower).value).isEqualTo(130);
  }

  @Test
  @DisplayName("a database without snapshots says so when a follower needs one")
  void noSnapshot() {
    cluster.stateMachine(leader).isLazy = true;
    add(20);
    cluster.isolate(follower);
    add(30);
    cluster.heal();
    cluster.advance(Duration.ofSeconds(10));
    assertThat(cluster.stateMachine(leader).calls).hasSizeBetween(2, 5);
    assertThat(cluster.node(leader).health().findings())
        .anyMatch(finding -> finding.problem().contains("has returned null"));

    for (int i = 0; i < 30; i++) {
      add(1);
      assertThat(cluster.node(leader).health().toString()).contains("cannot copy its database");
    }
    cluster.crash(follower);
    cluster.advance(Duration.ofSeconds(30));
    assertThat(cluster.node(leader).health().toString()).doesNotContain("has returned null");
  }

  @Test
  @DisplayName("a read that its executor does not finish blames no quorum")
  void slowExecutor() {
    CompletableFuture<Integer> read = cluster.node(leader).readOn(task -> {}, () -> 1);
    assertThatThrownBy(() -> cluster.await(read))
        .isInstanceOf(ReadTimeoutException.class)
        .hasMessageContaining("its executor");
  }

  @Test
  @DisplayName("a member that has never answered costs the others no copies")
  void unknownMember() {
    NodeId added = cluster.join();
    cluster.crash(added);
    cluster.await(cluster.node(leader).changeUnchecked(change -> change.addLearner(added)));
    add(80);
    assertThat(cluster.stateMachine(leader).calls).isEmpty();
    assertThat(cluster.stateMachine(follower).calls).isEmpty();
    assertThat(cluster.node(follower).status().snapshotIndex()).isGreaterThan(70);
  }

  @Test
  @DisplayName("commands go on during a read on an executor")
  void commandsDuringRead() {
    ArrayDeque<Runnable> executor = new ArrayDeque<>();
    CompletableFuture<Long> read =
        cluster.node(follower).readOn(executor::add, () -> cluster.propose(5L).result());
    cluster.runUntil(() -> !executor.isEmpty());
    executor.remove().run();
    assertThat(cluster.await(read)).isEqualTo(5);
  }

  @Test
  @DisplayName("a restore waits for the reads that have begun, and later ones wait for it")
  void restoreWaitsForRead() {
    Sum sum = cluster.stateMachine(follower);
    ArrayDeque<Runnable> executor = new ArrayDeque<>();
    CompletableFuture<List<String>> slow = cluster
        .node(follower)
        .readOn(
            executor::add,
            () -> {
              cluster.isolate(follower);
              add(50);
              cluster.heal();
              cluster.runUntil(() -> cluster.node(follower).status().firstIndex() > 40);
              cluster.advance(Duration.ofSeconds(1));
              executor.remove().run();
              return List.copyOf(sum.calls);
            },
            ReadConsistency.LOCAL,
            LONG);
    CompletableFuture<Long> later =
        cluster.node(follower).readOn(executor::add, () -> sum.value, ReadConsistency.LOCAL, LONG);
    cluster.runUntil(() -> executor.size() == 2);
    executor.remove().run();
    assertThat(cluster.await(slow)).isEmpty();
    assertThat(later).isNotDone();

    cluster.runUntil(() -> !executor.isEmpty());
    executor.remove().run();
    assertThat(sum.calls).containsExactly("restore");
    assertThat(cluster.await(later)).isEqualTo(50);
  }

  @Test
  @DisplayName("the database is closed after the reads that have begun, and no other one begins")
  void closeWaitsForRead() {
    Sum sum = cluster.stateMachine(follower);
    ArrayDeque<Runnable> executor = new ArrayDeque<>();
    var node = cluster.node(follower);
    CompletableFuture<?> _ = node.readOn(executor::add, () -> {
      node.close();
      cluster.advance(Duration.ofSeconds(1));
      return sum.calls.add("read");
    });
    CompletableFuture<?> queued = node.readOn(executor::add, () -> sum.calls.add("late read"));
    cluster.runUntil(() -> executor.size() == 2);
    executor.remove().run();
    cluster.advance(Duration.ofSeconds(1));
    executor.remove().run();

    assertThat(sum.calls).containsExactly("read", "closed");
    assertThat(queued).isCompletedExceptionally();
  }

  @Test
  @DisplayName("a refusal of the executor fails only its read")
  void refusedRead() {
    CompletableFuture<Integer> read = cluster
        .node(leader)
        .readOn(
            task -> {
              throw new RejectedExecutionException("full");
            },
            () -> 1);
    assertThatThrownBy(() -> cluster.await(read))
        .isInstanceOf(OverloadedException.class)
        .hasMessageContaining("full");
    assertThat(cluster.node(leader).metrics().pendingBytes()).isZero();
    assertThat(cluster.propose(1L).result()).isEqualTo(1);
  }
}
