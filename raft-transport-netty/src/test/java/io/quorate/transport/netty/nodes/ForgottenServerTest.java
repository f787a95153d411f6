// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.TransportListener;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster is created again with the same names, and one server returns with its old disk. */
@Tag("slow")
class ForgottenServerTest {
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(500))
      .requestTimeout(Await.LIMIT)
      .build();
  private static final NodeId C = NodeId.of("c");
  private static final List<NodeId> IDS = List.of(NodeId.of("a"), NodeId.of("b"), C);

  private final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
  private final Map<NodeId, RaftNode<String, Integer>> nodes = new TreeMap<>();
  private final Map<NodeId, List<String>> states = new TreeMap<>();
  private final BlockingQueue<RefusalReason> refusals = new LinkedBlockingQueue<>();

  ForgottenServerTest() throws IOException {
    for (NodeId id : IDS) {
      addresses.put(id, FreePorts.next());
    }
  }

  @AfterEach
  void close() {
    Steady.close(nodes.values());
    nodes.clear();
  }

  static IntStream runs() {
    return IntStream.range(0, Boolean.getBoolean("quorate.thorough") ? 10 : 2);
  }

  @ParameterizedTest
  @MethodSource("runs")
  @DisplayName("a server of an earlier cluster is refused, and changes nothing")
  void staysOut(int run) throws Exception {
    MemoryDisk oldDisk = new MemoryDisk();
    for (NodeId id : IDS) {
      start(id, id.equals(C) ? oldDisk : new MemoryDisk(), true);
    }
    Steady.elect(nodes.values());
    write("old");
    Steady.settle(nodes.values());
    close();
    refusals.clear();

    start(IDS.get(0), new MemoryDisk(), true);
    start(IDS.get(1), new MemoryDisk(), true);
    start(C, oldDisk, false);
    write("new");
    assertThat(refusals.poll(30, TimeUnit.SECONDS)).isEqualTo(RefusalReason.WRONG_CLUSTER);
    write("newer");

    assertThat(state(IDS.get(0), ReadConsistency.LINEARIZABLE)).containsExactly("new", "newer");
    assertThat(state(C, ReadConsistency.LOCAL)).doesNotContain("new", "newer");
  }

  private void start(NodeId id, MemoryDisk disk, boolean isNew) throws IOException {
    List<String> state = new ArrayList<>();
    states.put(id, state);
    Map<NodeId, NodeAddress> peers = new TreeMap<>(addresses);
    peers.remove(id);
    NettyTransport transport = NettyTransport.builder("cluster", id)
        .listen(requireNonNull(addresses.get(id)))
        .peers(peers)
        .listener(new TransportListener() {
          @Override
          public void handshakeRefused(String remote, RefusalReason reason, String explanation) {
            refusals.add(reason);
          }
        })
        .build();
    RaftNode.Builder<String, Integer> builder = RaftNode.<String, Integer>builder(
            entry -> {
              state.add(entry.command());
              return state.size();
            },
            Codec.utf8())
        .config(CONFIG)
        .transport(transport)
        .storage(MemoryLogStorage.open(disk));
    nodes.put(id, (isNew ? builder.bootstrap(IDS) : builder.restart()).start());
  }

  private RaftNode<String, Integer> node(NodeId id) {
    return requireNonNull(nodes.get(id));
  }

  private List<String> state(NodeId id, ReadConsistency consistency)
      throws InterruptedException, ExecutionException {
    return node(id)
        .read(() -> List.copyOf(requireNonNull(states.get(id))), consistency)
        .get();
  }

  private void write(String command) {
    node(IDS.get(0)).propose(command).join();
  }
}
