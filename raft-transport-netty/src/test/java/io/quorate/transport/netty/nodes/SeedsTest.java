// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Folders;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Servers that know only their seeds, with real connections and disks. For a longer test, call
 * Maven with {@code -Dfirst.starts=20}.
 */
@Tag("slow")
class SeedsTest {
  private static final int RUNS = Integer.getInteger("first.starts", 2);
  private static final Duration LONG = Duration.ofSeconds(30);

  /** With this timeout, a server that finds another one only by a timeout fails the test. */
  private static final Duration NEVER = Duration.ofHours(1);

  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(500))
      .requestTimeout(LONG)
      .build();

  private final Map<NodeId, String> seeds = new TreeMap<>();
  private final Map<NodeId, RaftNode<String, Integer>> nodes = new TreeMap<>();

  @TempDir
  private Path directory = Path.of("");

  @BeforeEach
  void chooseAddresses() {
    for (String name : List.of("a", "b", "c")) {
      seeds.put(NodeId.of(name), FreePorts.next().toString());
    }
  }

  @AfterEach
  void close() {
    nodes.values().forEach(RaftNode::close);
    nodes.clear();
  }

  @Test
  @DisplayName("three servers form one cluster, in any order and with restarts")
  void anyOrder() throws Exception {
    for (int seed = 1; seed <= RUNS; seed++) {
      Path data = directory.resolve("run" + seed);
      Random random = new Random(seed);
      List<NodeId> order = new ArrayList<>(seeds.keySet());
      Collections.shuffle(order, random);
      for (NodeId id : order) {
        start(id, data);
        pause(random);
        if (random.nextBoolean()) {
          stop(id);
          pause(random);
          start(id, data);
        }
      }
      for (RaftNode<String, Integer> node : nodes.values()) {
        node.propose("hello").get(LONG.toSeconds(), TimeUnit.SECONDS);
      }
      Await.until(nodes.values(), this::allVote);
      assertThat(nodes.values())
          .extracting(node -> node.status().configuration().cluster())
          .containsOnly(node(order.get(0)).status().configuration().cluster());
      close();
    }
  }

  @Test
  @DisplayName("F12: a server with a new disk gets its vote back without an operator")
  void lostDisk() throws Exception {
    Path data = directory.resolve("lost");
    for (NodeId id : seeds.keySet()) {
      start(id, data);
    }
    NodeId first = NodeId.of("a");
    node(first).propose("hello").get(LONG.toSeconds(), TimeUnit.SECONDS);
    stop(first);
    Folders.delete(data.resolve(first.value()));
    start(first, data);
    Await.until(nodes.values(), this::allVote);

    // The server counts again: the cluster survives the loss of another one.
    stop(NodeId.of("b"));
    assertThat(
            node(first).propose("again").get(LONG.toSeconds(), TimeUnit.SECONDS).result())
        .isEqualTo(5);
  }

  @Test
  @DisplayName("the others soon reach a server that restarts at another address")
  void moves() throws Exception {
    Path data = directory.resolve("moves");
    for (NodeId id : seeds.keySet()) {
      start(id, data);
    }
    node(NodeId.of("a")).propose("hello").get(LONG.toSeconds(), TimeUnit.SECONDS);
    Await.until(nodes.values(), this::allVote);
    NodeId moved = NodeId.of("c");
    stop(moved);
    seeds.put(moved, FreePorts.next().toString());
    start(moved, data);
    node(NodeId.of("b")).propose("again").get(LONG.toSeconds(), TimeUnit.SECONDS);
    Await.until(nodes.values(), this::allVote);
  }

  /** Returns whether each server votes on its present disk, and has everything. */
  private boolean allVote() {
    List<RaftStatus> all = nodes.values().stream().map(RaftNode::status).toList();
    long last = all.get(0).lastIndex();
    return all.stream()
        .allMatch(status -> status.configuration().voters().equals(List.copyOf(seeds.keySet()))
            && status.lastApplied() == last
            && status.lastIndex() == last
            && status.leader() != null
            && !status.lostDisk());
  }

  private RaftNode<String, Integer> node(NodeId id) {
    return requireNonNull(nodes.get(id));
  }

  private void start(NodeId id, Path data) throws IOException {
    NettyTransport transport = NettyTransport.builder("cluster", id)
        .listen(requireNonNull(seeds.get(id)))
        .handshakeTimeout(NEVER)
        .deadAfter(NEVER)
        .build();
    nodes.put(
        id,
        RaftNode.<String, Integer>builder(entry -> entry.command().length(), Codec.utf8())
            .config(CONFIG)
            .transport(transport)
            .dataDirectory(data.resolve(id.value()))
            .seeds(seeds)
            .start());
  }

  private void stop(NodeId id) {
    requireNonNull(nodes.remove(id)).close();
  }

  private static void pause(Random random) {
    LockSupport.parkNanos(random.nextInt(4) * 100_000_000L);
  }
}
