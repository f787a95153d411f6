// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftNode;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A new cluster passes its leadership round while it replaces its first connections. */
@Tag("slow")
class EarlyTransfersTest {
  /** Time within which the servers of a new cluster open connections with a proof. */
  private static final Duration RENEWAL = Duration.ofMillis(1500);

  private static final int MIN_TRANSFERS = 100;

  static IntStream clusters() {
    return IntStream.range(0, Boolean.getBoolean("quorate.thorough") ? 50 : 2);
  }

  @ParameterizedTest
  @MethodSource("clusters")
  @DisplayName("each transfer succeeds with one election")
  void transfers() throws IOException {
    try (CounterCluster cluster = new CounterCluster()) {
      cluster.start();
      List<RaftNode<Long, Long>> nodes = List.copyOf(cluster.nodes.values());
      RaftNode<Long, Long> leader = Steady.elect(nodes);
      long term = leader.status().term();
      long end = System.nanoTime() + RENEWAL.toNanos();
      int done = 0;
      for (; done < MIN_TRANSFERS || System.nanoTime() - end < 0; done++) {
        RaftNode<Long, Long> next = nodes.get((nodes.indexOf(leader) + 1) % nodes.size());
        NodeId elected = leader.transferLeadership(next.id()).join();
        assertThat(elected).isEqualTo(next.id());
        leader = next;
      }
      assertThat(leader.propose(1L).join().term()).isEqualTo(term + done);
    }
  }
}
