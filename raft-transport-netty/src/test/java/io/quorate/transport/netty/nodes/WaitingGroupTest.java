// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.RaftStatus;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Recorder;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group that waits to form beside an established one, and the recipes of the manual for it. */
@Timeout(180)
class WaitingGroupTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final NodeId D = NodeId.of("d");
  private static final List<NodeId> FIRST_SEEDS = List.of(A, B, C);
  private static final List<NodeId> LATER_SEEDS = List.of(A, B, D);
  private static final long OLD = 1;
  private static final long NEW = 2;

  private record Server(
      RaftServer server, Recorder events, Map<Long, RaftNode<Long, Long>> nodes) {}

  private final Map<NodeId, String> addresses = new HashMap<>();
  private final Map<NodeId, MemoryDisk> disks = new HashMap<>();
  private final Map<NodeId, Server> running = new TreeMap<>();

  /** Number of commands that each group has applied. */
  private final Map<Long, Long> counts = new HashMap<>();

  private RaftConfig config = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(300))
      .requestTimeout(Await.LIMIT)
      .build();

  @BeforeEach
  void formOldGroup() throws Exception {
    for (NodeId id : FIRST_SEEDS) {
      start(id, FIRST_SEEDS, OLD);
    }
    count(A, OLD);
    awaitReady(A, B, C);
  }

  @AfterEach
  void close() {
    running.values().forEach(one -> Steady.close(one.nodes.values()));
    running.values().forEach(one -> one.server.close());
  }

  @ParameterizedTest(name = "emptied: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("the others stay ready while a seed is down, and the group forms when it returns")
  @Tag("thorough")
  void seedReturns(boolean isEmptied) throws Exception {
    createWithoutC();
    if (isEmptied) {
      disks.remove(C);
    }
    start(C, FIRST_SEEDS, OLD, NEW);
    count(C, NEW);
    count(C, OLD);
    awaitReady(A, B, C);
  }

  @Test
  @DisplayName("a rollout that waits for readiness adds a group")
  @Tag("thorough")
  void rollout() throws Exception {
    for (NodeId id : List.of(C, B, A)) {
      stop(id);
      start(id, FIRST_SEEDS, NEW, OLD);
      awaitReady(id);
    }
    count(C, NEW);
  }

  @Test
  @DisplayName("a rollout that empties each disk loses nothing, although a server restarts halfway")
  @Tag("thorough")
  void emptyingRollout() throws Exception {
    for (NodeId id : FIRST_SEEDS) {
      startGroup(id, NEW, FIRST_SEEDS);
    }
    count(A, NEW);
    for (NodeId id : FIRST_SEEDS) {
      awaitReady(A, B, C);
      stop(id);
      disks.remove(id);
      start(id, FIRST_SEEDS, OLD);
      awaitReady(id);
      stop(id);
      start(id, FIRST_SEEDS, OLD, NEW);
      awaitReady(id);
      RaftStatus status = node(id, NEW).status();
      assertThat(status.configuration().voters()).contains(id);
      assertThat(status.lostDisk()).isFalse();
    }
    count(A, NEW);
  }

  @ParameterizedTest(name = "emptied: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("after a replacement, a new group takes the place of the waiting one")
  @Tag("thorough")
  void newId(boolean isEmptied) throws Exception {
    replaceC();
    for (NodeId id : LATER_SEEDS) {
      server(id).server.delete(NEW);
    }
    if (isEmptied) {
      disks.remove(C);
    }
    start(C, FIRST_SEEDS, OLD, NEW);
    for (NodeId id : List.of(C, A, B, D)) {
      startGroup(id, NEW + 1, LATER_SEEDS);
    }
    count(D, NEW + 1);
    count(D, OLD);
    awaitReady(A, B, D);
    assertThat(server(C).server.health().ready()).isFalse();
  }

  @ParameterizedTest(name = "emptied: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("a replacement becomes ready, and a server with the old id still forms the group")
  @Tag("thorough")
  void replacement(boolean isEmptied) throws Exception {
    replaceC();
    if (isEmptied) {
      disks.remove(C);
    }
    start(C, FIRST_SEEDS, OLD, NEW);
    Await.until(node(A, NEW), () -> node(A, NEW).health().ready());
    count(A, NEW);
    repeat(() -> node(A, NEW).change(c -> c.addVoter(D, address(D)).remove(C)));
    stop(C);
    count(D, NEW);
    count(D, OLD);
    awaitReady(A, B, D);
  }

  @Test
  @DisplayName("an emptied server waits for a group that has moved, although its seeds deny it")
  @Tag("thorough")
  void movedGroup() throws Exception {
    NodeId e = NodeId.of("e");
    for (NodeId id : FIRST_SEEDS) {
      startGroup(id, NEW, FIRST_SEEDS);
    }
    start(D, FIRST_SEEDS, NEW);
    start(e, FIRST_SEEDS, NEW);
    repeat(() -> node(A, NEW)
        .change(c -> c.addVoter(D, address(D)).addVoter(e, address(e)).remove(B).remove(C)));
    count(D, NEW);
    count(e, NEW);
    server(B).server.delete(NEW);
    server(C).server.delete(NEW);
    List.of(A, D, e).forEach(this::stop);

    disks.remove(A);
    start(A, FIRST_SEEDS, OLD);
    awaitReady(A);
    startGroup(A, NEW, FIRST_SEEDS);
    Await.until(() -> {
      assertThat(server(A).server.health().ready()).isFalse();
      return node(A, NEW).health().waitsFor().contains("no answer from [b, c]");
    });

    start(D, FIRST_SEEDS, NEW);
    start(e, FIRST_SEEDS, NEW);
    awaitReady(A);
    count(A, NEW);
  }

  @ParameterizedTest(name = "emptied: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("a group with the running servers as its seeds serves at once, and grows later")
  @Tag("thorough")
  void ownSeeds(boolean isEmptied) throws Exception {
    List<NodeId> own = List.of(A, B);
    stop(C);
    startGroup(A, NEW, own);
    startGroup(B, NEW, own);
    count(A, NEW);

    if (isEmptied) {
      disks.remove(C);
    }
    start(C, FIRST_SEEDS, OLD);
    startGroup(C, NEW, own);
    repeat(() -> node(A, NEW).change(c -> c.addVoter(C, address(C))));
    count(C, NEW);
    awaitReady(A, B, C);

    stop(A);
    disks.remove(A);
    start(A, FIRST_SEEDS, OLD);
    startGroup(A, NEW, own);
    awaitReady(A);
    count(A, NEW);
  }

  @Test
  @DisplayName("the servers are ready again when all have deleted a group with a reused id")
  @Tag("thorough")
  void reusedId() throws Exception {
    for (NodeId id : FIRST_SEEDS) {
      startGroup(id, NEW, FIRST_SEEDS);
    }
    count(C, NEW);
    stop(C);
    server(A).server.delete(NEW);
    server(B).server.delete(NEW);
    startGroup(A, NEW, FIRST_SEEDS);
    startGroup(B, NEW, FIRST_SEEDS);
    awaitReady(A, B);
    start(C, FIRST_SEEDS, OLD, NEW);
    Await.until(
        () -> node(A, OLD).health().ready() && !server(A).server.health().ready());

    for (NodeId id : FIRST_SEEDS) {
      server(id).server.delete(NEW);
    }
    awaitReady(A, B, C);
    for (NodeId id : FIRST_SEEDS) {
      startGroup(id, NEW + 1, FIRST_SEEDS);
    }
    count(A, NEW + 1);
  }

  @Test
  @DisplayName("after campaign(), a new group needs no timer for its first command")
  @Tag("slow")
  void campaign() throws Exception {
    config = Steady.CONFIG.toBuilder().electionTimeout(Duration.ofMinutes(10)).build();
    for (int group = 2; group < 14; group++) {
      for (NodeId id : FIRST_SEEDS) {
        startGroup(id, group, FIRST_SEEDS);
      }
      NodeId chosen = FIRST_SEEDS.get(group % 3);
      node(chosen, group).campaign();
      count(chosen, group);
    }
  }

  private void replaceC() throws Exception {
    createWithoutC();
    // Its first handshake is about the waiting group, and succeeds without a proof.
    start(D, FIRST_SEEDS, NEW);
    awaitConnection(D);
    awaitConnection(D);
    startGroup(D, OLD, FIRST_SEEDS);
    repeat(() -> node(A, OLD).change(c -> c.addVoter(D, address(D)).remove(C)));
    awaitReady(D);
    assertThat(node(D, NEW).health().ready()).isFalse();
  }

  private void createWithoutC() throws Exception {
    stop(C);
    startGroup(A, NEW, FIRST_SEEDS);
    startGroup(B, NEW, FIRST_SEEDS);
    count(A, OLD);
    awaitReady(A, B);
    assertThat(node(A, NEW).health().ready()).isFalse();
  }

  private String address(NodeId id) {
    return addresses.computeIfAbsent(id, _ -> FreePorts.next().toString());
  }

  private void start(NodeId id, List<NodeId> seeds, long... groups) throws IOException {
    Recorder events = new Recorder();
    NettyTransport transport = NettyTransport.builder("cluster", id)
        .listen(address(id))
        .listener(events)
        .build();
    RaftServer server = RaftServer.builder()
        .transport(transport)
        .storage(MemoryLogStorage.open(disks.computeIfAbsent(id, _ -> new MemoryDisk())))
        .config(config)
        .start();
    running.put(id, new Server(server, events, new TreeMap<>()));
    for (long group : groups) {
      startGroup(id, group, seeds);
    }
  }

  private void startGroup(NodeId id, long group, List<NodeId> seeds) throws IOException {
    Map<NodeId, String> given = new TreeMap<>();
    seeds.forEach(seed -> given.put(seed, address(seed)));
    AtomicLong count = new AtomicLong();
    RaftNode<Long, Long> node = server(id)
        .server
        .node(group, (Entry<Long> entry) -> count.incrementAndGet(), Codec.int64())
        .config(config)
        .seeds(given)
        .start();
    server(id).nodes.put(group, node);
  }

  private void stop(NodeId id) {
    requireNonNull(running.remove(id)).server.close();
  }

  private Server server(NodeId id) {
    return requireNonNull(running.get(id));
  }

  private RaftNode<Long, Long> node(NodeId id, long group) {
    return requireNonNull(server(id).nodes.get(group));
  }

  private void awaitConnection(NodeId from) {
    Await.value(server(from).events::nextEvent, event -> event.startsWith("connected"));
  }

  /** Runs a command, and checks that the group still has all earlier ones. */
  private void count(NodeId id, long group) throws Exception {
    assertThat(node(id, group).propose(1L).get().result())
        .isEqualTo(counts.merge(group, 1L, Long::sum));
  }

  private void awaitReady(NodeId... ids) {
    for (NodeId id : ids) {
      RaftServer server = server(id).server;
      Await.until(server::health, () -> server.health().ready());
    }
  }

  /** Repeats a change, because a change of the leader or a returning server can make it fail. */
  private static void repeat(Supplier<CompletableFuture<?>> change) {
    Await.value(
        () -> {
          try {
            change.get().get();
            return "";
          } catch (ExecutionException e) {
            assertThat(e.getCause()).isInstanceOf(RaftException.class);
            return e.toString();
          }
        },
        String::isEmpty);
  }
}
