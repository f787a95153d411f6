// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Thrifty replication on real threads. No heartbeat comes that could make up for a lost alarm. */
@Tag("slow")
class ThriftyLeaderTest {
  private static final List<NodeId> VOTERS =
      List.of(NodeId.of("a"), NodeId.of("b"), NodeId.of("c"));

  private final List<RaftNode<Bytes, Integer>> nodes = new ArrayList<>();
  private final List<FaultyStorage> disks = new ArrayList<>();

  private RaftNode<Bytes, Integer> start() throws IOException {
    RaftConfig config = Steady.CONFIG.toBuilder()
        .electionTimeout(Duration.ofHours(1))
        .electionTimers(true)
        .build();
    MemoryNetwork network = new MemoryNetwork();
    StateMachine<Bytes, Integer> sizes = entry -> entry.command().size();
    for (NodeId id : VOTERS) {
      FaultyStorage disk = FaultyStorage.over(MemoryLogStorage.create());
      disks.add(disk);
      nodes.add(RaftNode.builder(sizes, Codec.bytes())
          .transport(network.transport(id))
          .storage(disk)
          .config(config)
          .bootstrap(VOTERS)
          .start());
    }
    RaftNode<Bytes, Integer> leader = Steady.elect(nodes);
    awaitReplicated(leader);
    return leader;
  }

  /**
   * Waits until all servers have stored and applied the log. {@link Steady#awaitSettled} also waits
   * for the disk ids, but a leader may record that of a late follower only at its next heartbeat.
   */
  private void awaitReplicated(RaftNode<Bytes, Integer> leader) {
    Await.until(nodes, () -> {
      RaftStatus status = leader.status();
      long last = status.lastIndex();
      return status.configuration().cluster().isKnown()
          && status.followers().stream().allMatch(follower -> follower.matchIndex() == last)
          && nodes.stream().allMatch(node -> node.status().lastApplied() == last);
    });
  }

  @AfterEach
  void close() {
    disks.forEach(disk -> disk.delayWrites(0));
    Steady.close(nodes);
  }

  private static void commit(RaftNode<Bytes, Integer> leader, int commands) {
    for (int i = 0; i < commands; i++) {
      assertThat(leader.propose(Bytes.utf8("x")).join().result()).isEqualTo(1);
    }
  }

  @Test
  void commandsCommitAndReachAllServersWhicheverDiskHangs() throws IOException {
    RaftNode<Bytes, Integer> leader = start();
    for (int round = 0; round < 20; round++) {
      for (FaultyStorage disk : disks) {
        commit(leader, 10);
        disk.delayWrites(4 * Await.LIMIT.toMillis());
        commit(leader, 2);
        disk.delayWrites(0);
      }
      awaitReplicated(leader);
    }
  }

  @Test
  void withoutElectionTimersAnyVoterMayBeToldToCampaign() {
    RaftConfig external = RaftConfig.builder().electionTimers(false).build();

    assertThat(NodeStarter.coreOptions(external).thriftWindow()).isZero();
  }

  @Test
  void theSettingTurnsItOff() {
    RaftConfig off = RaftConfig.builder().thriftyReplication(false).build();

    assertThat(NodeStarter.coreOptions(off).thriftWindow()).isZero();
    assertThat(NodeStarter.coreOptions(RaftConfig.DEFAULT).thriftWindow()).isPositive();
  }
}
