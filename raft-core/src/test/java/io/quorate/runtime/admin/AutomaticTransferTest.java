// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader that is closed, with real threads. */
class AutomaticTransferTest {
  private static final List<NodeId> IDS = List.of(NodeId.of("a"), NodeId.of("b"), NodeId.of("c"));

  /** Only a hand-over makes another server campaign before the test ends. */
  private static final RaftConfig CONFIG =
      RaftConfig.builder().electionTimeout(Duration.ofHours(1)).build();

  private final MemoryNetwork network = new MemoryNetwork();
  private final BlockingQueue<NodeId> leaders = new LinkedBlockingQueue<>();

  private RaftNode<Long, Long> start(NodeId id) throws IOException {
    return RaftNode.<Long, Long>builder(Entry::command, Codec.int64())
        .transport(network.transport(id))
        .storage(MemoryLogStorage.create())
        .config(CONFIG)
        .listener(new RaftListener() {
          @Override
          public void onRole(RaftRole role, long term, @Nullable NodeId leader) {
            if (role == RaftRole.LEADER) {
              leaders.add(id);
            }
          }
        })
        .bootstrap(IDS)
        .start();
  }

  @Test
  @DisplayName("another server leads immediately after the leader is closed")
  void closedLeader() throws Exception {
    List<RaftNode<Long, Long>> nodes = new ArrayList<>();
    for (NodeId id : IDS) {
      nodes.add(start(id));
    }
    nodes.get(0).campaign();
    assertThat(leaders.poll(30, TimeUnit.SECONDS)).isEqualTo(IDS.get(0));
    assertThat(nodes.get(0).propose(5L).get(30, TimeUnit.SECONDS).result()).isEqualTo(5);

    nodes.get(0).close();
    NodeId next = leaders.poll(30, TimeUnit.SECONDS);
    assertThat(next).isIn(IDS.get(1), IDS.get(2));
    RaftNode<Long, Long> leader = nodes.get(IDS.indexOf(next));
    assertThat(leader.propose(6L).get(30, TimeUnit.SECONDS).result()).isEqualTo(6);
    Steady.close(nodes);
  }
}
