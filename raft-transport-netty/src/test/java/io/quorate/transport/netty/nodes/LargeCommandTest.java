// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.StateMachine;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LargeCommandTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");

  private final Map<NodeId, NodeAddress> addresses =
      Map.of(A, FreePorts.next(), B, FreePorts.next(), C, FreePorts.next());

  @Test
  @DisplayName("a leader replicates commands that its followers refuse from callers")
  void limitsMayDiffer() throws Exception {

    RaftConfig leader = Steady.CONFIG.toBuilder().maxCommandBytes(24 << 20).build();
    try (RaftNode<Bytes, Integer> b = start(B, Steady.CONFIG);
        RaftNode<Bytes, Integer> c = start(C, Steady.CONFIG);
        RaftNode<Bytes, Integer> a = start(A, leader)) {
      Steady.elect(List.of(a));
      Bytes command = Bytes.wrap(new byte[20 << 20]);
      Applied<Integer> applied = a.propose(command, Duration.ofSeconds(30)).join();
      assertThat(applied.result()).isEqualTo(command.size());
      for (RaftNode<Bytes, Integer> follower : List.of(b, c)) {
        ReadConsistency present = ReadConsistency.atLeast(applied.index());
        assertThat(follower.read(() -> true, present, Duration.ofSeconds(30)).join())
            .isTrue();
      }
      Steady.close(List.of(a, b, c));
    }
  }

  private RaftNode<Bytes, Integer> start(NodeId self, RaftConfig config) throws IOException {
    NettyTransport transport = Untimed.transport("cluster", self)
        .listen(requireNonNull(addresses.get(self)))
        .peers(addresses)
        .build();
    StateMachine<Bytes, Integer> sizes = entry -> entry.command().size();
    return RaftNode.builder(sizes, Codec.bytes())
        .transport(transport)
        .storage(MemoryLogStorage.create())
        .config(config)
        .bootstrap(addresses.keySet())
        .start();
  }
}
