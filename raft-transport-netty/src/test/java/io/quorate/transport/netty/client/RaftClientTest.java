// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static io.quorate.transport.netty.client.CounterCluster.TIMES;
import static io.quorate.transport.netty.client.CounterCluster.VALUE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.CompactedException;
import io.quorate.Entry;
import io.quorate.Query;
import io.quorate.RaftException;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotPolicy;
import io.quorate.UnavailableException;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The commands and reads of a client, with real servers. */
@Timeout(120)
@Tag("slow")
class RaftClientTest {
  private final CounterCluster cluster = new CounterCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  @DisplayName("a client proposes commands, asks queries, and gets the failures of the application")
  void uses() throws IOException {
    cluster.start();
    try (RaftClient<Long, Long> client = cluster.client(NodeId.of("b"))) {
      Applied<Long> applied = client.propose(5L).join();
      assertThat(applied.result()).isEqualTo(5);
      assertThat(client.propose(0L).join().result()).isNull();
      assertThat(client.query(VALUE).join()).isEqualTo(5);
      assertThat(client
              .query(TIMES, 3L, ReadConsistency.after(applied), Await.LIMIT)
              .join())
          .isEqualTo(15);
      assertThatThrownBy(() -> client.propose(-1L).join())
          .hasCauseInstanceOf(CommandFailedException.class)
          .hasMessageEndingWith("the state machine could not apply the command: "
              + "java.lang.IllegalArgumentException: negative");
      assertThatThrownBy(() -> client.propose(1001L).join())
          .hasCauseInstanceOf(CommandFailedException.class)
          .hasMessageEndingWith(
              "the command was refused: java.lang.IllegalArgumentException: too much");
      assertThatThrownBy(() -> client.query(Query.of("unknown", Codec.int64())).join())
          .hasMessageContaining("no query \"unknown\"");
    }
  }

  @Test
  @DisplayName("a command that the client cannot encode fails like one that a server refuses")
  void encodesNothing() {
    Codec<Long> broken = Codec.of(
        command -> {
          throw new IllegalStateException("broken codec");
        },
        bytes -> 0L);
    try (RaftClient<Long, Long> client = RaftClient.builder("cluster", broken, Codec.int64())
        .servers("127.0.0.1:1")
        .build()) {
      assertThat(client.propose(5L))
          .failsWithin(Duration.ZERO)
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(CommandFailedException.class)
          .withMessageContaining("broken codec")
          .withRootCauseInstanceOf(IllegalStateException.class);
    }
  }

  @Test
  @DisplayName("commands under way are applied once while one leader after the other is restarted")
  void survivesRestarts() throws IOException {
    cluster.startWithTimers();
    try (RaftClient<Long, Long> first = cluster.client(NodeId.of("a"));
        RaftClient<Long, Long> second = cluster.client(NodeId.of("b"), NodeId.of("c"))) {
      List<CompletableFuture<Applied<Long>>> commands = new ArrayList<>();
      for (int round = 0; round < 4; round++) {
        for (int i = 0; i < 300; i++) {
          commands.add((i % 2 == 0 ? first : second).propose(1L));
        }
        NodeId id = cluster.leader().id();
        requireNonNull(cluster.nodes.get(id)).close();
        commands.add(first.propose(1L));
        cluster.nodes.put(id, cluster.builder(id).restart().start());
      }
      commands.forEach(CompletableFuture::join);

      assertThat(second.query(VALUE).join()).isEqualTo(commands.size());
      assertThat(commands.stream().map(command -> command.join().result()).distinct())
          .hasSize(commands.size());
    }
  }

  @Test
  @DisplayName("a client reads the changes, also after its server has ended")
  void readsChanges() throws IOException {
    cluster.startWithTimers();
    try (RaftClient<Long, Long> client = cluster.client(NodeId.of("a"), NodeId.of("b"))) {
      CompletableFuture<Changes<Long>> first = someChanges(client, 1);
      Applied<Long> applied = client.propose(5L).join();
      assertThat(first.join().entries())
          .singleElement()
          .satisfies(entry -> assertThat(entry.command()).isEqualTo(5))
          .satisfies(entry -> assertThat(entry.index()).isEqualTo(applied.index()))
          .satisfies(entry -> assertThat(entry.term()).isEqualTo(applied.term()));

      assertThatThrownBy(() -> client.propose(-1L).join()).hasMessageContaining("negative");
      cluster.leader().close();
      client.propose(7L).join();
      Changes<Long> next = someChanges(client, first.join().next()).join();
      assertThat(next.entries()).extracting(Entry::command).containsExactly(7L);
      assertThat(client.changes(next.next()).join().entries()).isEmpty();
    }
  }

  /** Asks until there is a command. A server answers with none after some seconds. */
  private static CompletableFuture<Changes<Long>> someChanges(
      RaftClient<Long, Long> client, long from) {
    return client
        .changes(from)
        .thenCompose(changes -> changes.entries().isEmpty()
            ? someChanges(client, changes.next())
            : CompletableFuture.completedFuture(changes));
  }

  @Test
  @DisplayName("a client learns that a snapshot has replaced the changes")
  void compactedChanges() throws IOException {
    NodeId a = NodeId.of("a");
    cluster.prepare(a);
    SnapshotPolicy policy = SnapshotPolicy.builder().trailingEntries(0).build();
    cluster.nodes.put(
        a,
        cluster
            .builder(a)
            .config(Steady.ALONE.toBuilder().snapshots(policy).build())
            .bootstrap(List.of(a))
            .start());
    try (RaftClient<Long, Long> client = cluster.client(a)) {
      client.propose(5L).join();
      long last = client.snapshot(a).join().index();
      Await.until(cluster.nodes.values(), () -> cluster.leader().status().firstIndex() > last);
      assertThatThrownBy(() -> client.changes(1).join())
          .cause()
          .isInstanceOfSatisfying(
              CompactedException.class, late -> assertThat(late.firstIndex()).isEqualTo(last + 1));
      assertThatThrownBy(() -> client.changes(0).join()).hasMessageContaining("no index 0");
    }
  }

  @Test
  @DisplayName("without retries, a command fails after the first attempt")
  @Tag("thorough")
  void withoutRetries() throws IOException {
    cluster.startWithTimers();
    NodeId a = NodeId.of("a");
    try (RaftClient<Long, Long> client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(requireNonNull(cluster.addresses.get(a)).toString())
        .timeout(Duration.ofHours(1))
        .retries(false)
        .build()) {
      client.propose(1L).join();
      requireNonNull(cluster.nodes.get(NodeId.of("b"))).close();
      requireNonNull(cluster.nodes.get(NodeId.of("c"))).close();
      assertThatThrownBy(() -> client.propose(1L).join())
          .isInstanceOf(CompletionException.class)
          .hasCauseInstanceOf(RaftException.class);
    }
  }

  @Test
  @DisplayName(
      "without a server, a request ends at its deadline, and names each server that it has tried")
  void unavailable() {
    NodeId a = NodeId.of("a");
    NodeId b = NodeId.of("b");
    cluster.addresses.put(a, FreePorts.next());
    cluster.addresses.put(b, FreePorts.next());
    try (RaftClient<Long, Long> client = cluster.client(Duration.ofMillis(500), a, b)) {
      // Two requests at the same time could share the servers, and try one each.
      List<Supplier<CompletableFuture<?>>> requests =
          List.of(() -> client.propose(1L), () -> client.query(VALUE));
      for (Supplier<CompletableFuture<?>> request : requests) {
        // A pause of the machine can use up the time of a request before it has tried both servers.
        Throwable failure = Await.value(
            cluster.nodes.values(),
            () -> catchThrowable(() -> request.get().join()),
            thrown -> String.valueOf(thrown).split("refuses connections", -1).length > 2);
        assertThat(failure)
            .isInstanceOf(CompletionException.class)
            .hasCauseInstanceOf(UnavailableException.class)
            .hasMessageContainingAll(
                "tried 2 servers",
                cluster.addresses.get(a) + " refuses connections",
                cluster.addresses.get(b) + " refuses connections",
                "Check these addresses");
      }
    }
  }

  @Test
  @DisplayName("a callback that waits for another request fails at once, and delays nothing")
  void waitingCallback() {
    NodeId missing = NodeId.of("missing");
    cluster.addresses.put(missing, FreePorts.next());
    CompletableFuture<Long> waits;
    try (RaftClient<Long, Long> client = cluster.client(missing)) {
      // Closing the client ends the first request, on the thread of the client.
      waits = client
          .propose(1L)
          .handle((applied, failure) -> client.propose(2L).join().result());
    }

    assertThat(waits)
        .failsWithin(Await.LIMIT)
        .withThrowableThat()
        .withMessageContaining("use thenCompose instead");
  }
}
