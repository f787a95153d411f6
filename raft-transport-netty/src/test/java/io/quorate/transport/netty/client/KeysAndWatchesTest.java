// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.Indexed;
import io.quorate.OverloadedException;
import io.quorate.ReadConsistency;
import io.quorate.UnavailableException;
import io.quorate.fixtures.Await;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag("slow")
class KeysAndWatchesTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");

  private final CounterCluster cluster = new CounterCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  @DisplayName("a key counts for all clients and servers")
  void keys() throws IOException {
    cluster.maxKeys = 3;
    cluster.start();
    try (RaftClient<Long, Long> first = cluster.client(A);
        RaftClient<Long, Long> second = cluster.client(B)) {
      assertThat(first.proposeOnce("five", 5L).join().result()).isEqualTo(5);
      assertThat(second.propose(1L).join().result()).isEqualTo(6);
      assertThat(second.proposeOnce("five", 5L).join().result()).isEqualTo(5);
      for (var node : cluster.nodes.values()) {
        assertThat(node.proposeOnce("five", 5L).join().result()).isEqualTo(5);
        assertThat(node.proposeOnce("null", 0L).join().result()).isNull();
        assertReused(node.proposeOnce("five", 6L));
      }
      assertThat(first.proposeOnce("null", 0L).join().result()).isNull();
      assertReused(second.proposeOnce("five", 6L));

      assertThatThrownBy(first.proposeOnce("freed", -1L)::join).hasMessageContaining("negative");
      assertThat(first.proposeOnce("freed", 2L).join().result()).isEqualTo(8);
      assertNoRoom(first.proposeOnce("fourth", 1L));
      assertNoRoom(cluster.leader().proposeOnce("fourth", 1L));
      assertThat(cluster.leader().changes(1).join().entries())
          .extracting(Entry::command)
          .containsExactly(5L, 1L, 0L, 2L);
    }
  }

  private static void assertNoRoom(CompletableFuture<?> future) {
    assertThatThrownBy(future::join)
        .cause()
        .isInstanceOfSatisfying(
            OverloadedException.class, e -> assertThat(e.retryAfter()).isPresent());
  }

  @Test
  @DisplayName(
      "the index of a query on an executor covers the commands that were applied beside it")
  void indexOnExecutor() throws IOException {
    cluster.start();
    try (RaftClient<Long, Long> client = cluster.client(cluster.leader().id())) {
      Applied<Long> before = client.propose(4L).join();
      var read =
          client.queryIndexed(CounterCluster.BESIDE, 3L, ReadConsistency.LOCAL).join();
      var beside = cluster.leader().changes(before.cursor()).join();
      assertThat(read)
          .isEqualTo(new Indexed<>(7L, beside.entries().get(0).index(), beside.cursor()));
    }
  }

  private static void assertReused(CompletableFuture<?> future) {
    assertThatThrownBy(future::join)
        .cause()
        .isInstanceOfSatisfying(
            CommandFailedException.class, e -> assertThat(e.isKeyReused()).isTrue());
  }

  @Test
  @DisplayName("servers without keys, or without the watch, say what is missing")
  void missing() throws IOException {
    cluster.start();
    try (RaftClient<Long, Long> client = cluster.client(A)) {
      assertThatThrownBy(client.proposeOnce("key", 1L)::join)
          .hasCauseInstanceOf(CommandFailedException.class)
          .hasMessageContaining("call RaftNode.Builder.keys");
      assertThatThrownBy(client.watch(CounterCluster.TIMES, 1L, Await.LIMIT)::join)
          .hasMessageContaining("no watch \"times\", but only [reached]");
    }
  }

  @Test
  @DisplayName("a watch ends with its condition, also after its server has gone, or empty")
  void watches() throws IOException {
    cluster.start();
    NodeId follower = cluster.leader().id().equals(C) ? B : C;
    try (RaftClient<Long, Long> client =
        cluster.client(follower, cluster.leader().id())) {
      var watch = client.watch(CounterCluster.REACHED, 10L, Await.LIMIT);
      assertThat(
              client.watch(CounterCluster.REACHED, 10L, Duration.ofMillis(200)).join())
          .isEmpty();
      requireNonNull(cluster.nodes.remove(follower)).close();
      cluster.leader().propose(4L).join();
      Applied<Long> last = cluster.leader().propose(7L).join();
      assertThat(watch.join()).contains(11L);
      assertThat(client
              .queryIndexed(CounterCluster.TIMES, 2L, ReadConsistency.LINEARIZABLE)
              .join())
          .isEqualTo(new Indexed<>(22L, last.index(), last.cursor()));
    }
  }

  @Test
  @DisplayName("the watches of a client leave room for its commands")
  void manyWatches() throws IOException {
    cluster.start();
    try (RaftClient<Long, Long> client = cluster.client(A)) {
      List<CompletableFuture<Optional<Long>>> watches = Stream.generate(
              () -> client.watch(CounterCluster.REACHED, 1L, Await.LIMIT))
          .limit(2049)
          .toList();
      assertThatThrownBy(watches.get(2048)::join).hasCauseInstanceOf(OverloadedException.class);
      client.propose(1L).join();
      assertThat(watches.subList(0, 2048)).allMatch(watch -> watch.join().isPresent());
      assertThat(client.watch(CounterCluster.REACHED, 1L, Await.LIMIT).join()).contains(1L);
    }
  }

  @Test
  @DisplayName("without a server, a watch fails instead of saying that nothing has happened")
  void noServer() {
    cluster.prepare(A);
    try (RaftClient<Long, Long> client = cluster.client(A)) {
      assertThatThrownBy(client.watch(CounterCluster.REACHED, 1L, Duration.ofMillis(1))::join)
          .hasCauseInstanceOf(UnavailableException.class);
    }
  }
}
