// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.fixtures.Await;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One sender adds 1 to a counter many times without waiting, so the results must rise. */
@Timeout(120)
@Tag("slow")
class PipelinedCommandsTest {
  private static final NodeId A = NodeId.of("a");

  private final CounterCluster cluster = new CounterCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  /** Sends commands with up to 200 in flight, and checks the order of their results. */
  private static void pipeline(int count, IntFunction<CompletableFuture<Applied<Long>>> sender) {
    List<CompletableFuture<Applied<Long>>> futures = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      futures.add(sender.apply(i));
      if (i >= 200) {
        futures.get(i - 200).join();
      }
    }
    assertThat(futures).map(future -> future.join().result()).isSorted().doesNotHaveDuplicates();
  }

  private void transferSometimes(int command) {
    if (command % 300 == 150) {
      List<NodeId> all = List.copyOf(cluster.nodes.keySet());
      var _ = node().transferLeadership(all.get(command / 300 % 3));
    }
  }

  private RaftNode<Long, Long> node() {
    return requireNonNull(cluster.nodes.get(A));
  }

  @Test
  @DisplayName("the commands of a node and of a client keep their order while the leader changes")
  void transfers() throws IOException {
    cluster.start();
    pipeline(3000, i -> {
      transferSometimes(i);
      return node().propose(1L, Await.LIMIT);
    });
    try (RaftClient<Long, Long> client = cluster.client(A)) {
      pipeline(3000, i -> {
        transferSometimes(i);
        return client.propose(1L);
      });
    }
  }

  @Test
  @DisplayName("a follower forwards further messages while earlier ones have no answer")
  void followers() throws IOException {
    cluster.start();
    for (RaftNode<Long, Long> node : cluster.nodes.values()) {
      pipeline(1000, i -> {
        // The read spreads the commands over many messages.
        node.read(() -> i, ReadConsistency.LOCAL).join();
        return node.propose(1L, Await.LIMIT);
      });
    }
  }

  @Test
  @DisplayName("the commands of a client keep their order when its server stops")
  void failover() throws IOException {
    cluster.startWithTimers();
    try (RaftClient<Long, Long> client = cluster.client(A, NodeId.of("b"))) {
      pipeline(2000, i -> {
        if (i == 1000) {
          requireNonNull(cluster.nodes.remove(cluster.leader().id())).close();
        }
        return client.propose(1L);
      });
    }
  }

  @Test
  @DisplayName("the commands of a client keep their order on a server that has room for few")
  void backpressure() throws IOException {
    cluster.config =
        cluster.config.toBuilder().maxCommandBytes(1024).maxPendingBytes(8192).build();
    cluster.start();
    try (RaftClient<Long, Long> client = cluster.client(A)) {
      pipeline(1000, i -> client.propose(1L));
    }
  }

  @Test
  @DisplayName("an invalid command fails no later one, also without retries")
  void gaps() throws IOException {
    cluster.start();
    List<CompletableFuture<?>> invalid = new ArrayList<>();
    try (RaftClient<Long, Long> client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(List.of(String.valueOf(cluster.addresses.get(A))))
        .timeout(Await.LIMIT)
        .retries(false)
        .build()) {
      pipeline(500, i -> {
        invalid.add(client.propose(1001L));
        return client.propose(1L);
      });
      invalid.forEach(future ->
          assertThatThrownBy(future::join).hasCauseInstanceOf(CommandFailedException.class));
    }
  }

  @Test
  @DisplayName("the first commands with keys of a new client do not wait for each other's results")
  void firstKeys() throws IOException {
    cluster.maxKeys = 1000;
    cluster.start();
    RaftNode<Long, Long> leader = cluster.leader();
    leader.proposeOnce("on", 1L).join();
    CompletableFuture<Boolean> gate = new CompletableFuture<>();
    try (RaftClient<Long, Long> client = cluster.client(leader.id())) {
      long before = client.propose(1L).join().index();
      cluster.counters.values().forEach(counter -> counter.beforeApply = gate::join);
      List<CompletableFuture<Applied<Long>>> results = IntStream.range(0, 100)
          .mapToObj(i -> client.proposeOnce("key " + i, 1L))
          .toList();
      Await.until(() -> leader.status().lastIndex() >= before + results.size());
      gate.complete(true);
      pipeline(results.size(), results::get);
    } finally {
      gate.complete(true);
    }
  }

  @Test
  @DisplayName("commands with idempotency keys keep their order in a new cluster")
  void keys() throws IOException {
    cluster.maxKeys = 1000;
    cluster.start();
    pipeline(400, i -> node().proposeOnce("node " + i, 1L));
    try (RaftClient<Long, Long> client = cluster.client(A)) {
      pipeline(400, i -> i % 2 == 0 ? client.proposeOnce("client " + i, 1L) : client.propose(1L));
    }
  }
}
