// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Jvm;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.context.NodeEvent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FirstStartLogTest {
  private static final List<NodeId> SEEDS = List.of(NodeId.of("a"), NodeId.of("b"));

  @Test
  @DisplayName("the time without a leader counts from the first configuration")
  void noLeader() {
    SteppedWorkers workers = new SteppedWorkers();
    LeaderMonitor leader = new LeaderMonitor(workers);
    workers.stall(SECONDS.toNanos(8));
    leader.on(new NodeEvent.ConfigurationChanged(ClusterConfiguration.ofVoters(SEEDS)));
    workers.stall(SECONDS.toNanos(1));

    assertThat(leader.missingFor()).isEqualTo(SECONDS.toNanos(9));
    assertThat(leader.missingSinceConfiguration()).isEqualTo(SECONDS.toNanos(1));
  }

  @Test
  @Tag("thorough")
  @DisplayName("a start with a late seed ends with an all-clear, and never speaks of a loss")
  void lateSeed() throws Exception {
    String log = Jvm.run(LateSeed.class);

    assertThat(log).containsSubsequence("a reports no-cluster", "a is ready");
    assertThat(log.substring(0, log.indexOf("a is ready"))).doesNotContain(" lost");
  }

  /** Prints the log of a first start, whose probe ends when the server is ready. */
  static final class LateSeed {
    private LateSeed() {}

    public static void main(String[] args) throws IOException {
      ByteArrayOutputStream log = new ByteArrayOutputStream();
      System.setErr(new PrintStream(log, true, UTF_8));
      MemoryNetwork network = new MemoryNetwork();
      try (var first = start(network, SEEDS.get(0))) {
        Await.until(() -> first.health().toString().contains("No cluster has it"));
        try (var second = start(network, SEEDS.get(1))) {
          Await.until(() -> first.health().ready() && second.health().ready());
          Await.until(() -> log.toString(UTF_8).contains("a is ready"));
          Await.until(() -> log.toString(UTF_8).contains("a: the finding no-cluster has ended"));
        }
      } finally {
        System.out.println(log.toString(UTF_8));
      }
    }

    private static RaftNode<Long, Long> start(MemoryNetwork network, NodeId id) throws IOException {
      return RaftNode.<Long, Long>builder(Entry::command, Codec.int64())
          .config(RaftConfig.builder().electionTimeout(Duration.ofMillis(500)).build())
          .transport(network.transport(id))
          .storage(MemoryLogStorage.create())
          .snapshots(MemorySnapshotStore.create())
          .seeds(Map.of(SEEDS.get(0), "", SEEDS.get(1), ""))
          .start();
    }
  }
}
