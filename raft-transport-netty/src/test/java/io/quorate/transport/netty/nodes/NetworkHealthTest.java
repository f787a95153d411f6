// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Health;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.ServerReport;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NettyTransportBuilder;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Health of servers with real connections and certificates. */
@Timeout(60)
@Tag("slow")
class NetworkHealthTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");

  private final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
  private final Map<NodeId, NettyTransport> transports = new TreeMap<>();
  private final Map<NodeId, RaftNode<Long, Long>> nodes = new TreeMap<>();

  /** Starts a server that has these addresses of the others. Only A can become the leader. */
  private void start(NodeId self, Map<NodeId, NodeAddress> peers) throws IOException {
    NettyTransportBuilder builder = NettyTransport.builder("cluster", self)
        .listen(requireNonNull(peers.get(self)))
        .handshakeTimeout(Untimed.NEVER)
        .deadAfter(Duration.ofMillis(500));
    peers.forEach(builder::peer);
    NettyTransport transport = builder.build();
    transports.put(self, transport);
    nodes.put(
        self,
        RaftNode.<Long, Long>builder(entry -> entry.command(), Codec.int64())
            .transport(transport)
            .storage(MemoryLogStorage.create())
            .config(RaftConfig.builder()
                .electionTimeout(Duration.ofMillis(500))
                .electionTimers(self.equals(A))
                .build())
            .clients(Codec.int64())
            .bootstrap(addresses.keySet())
            .start());
  }

  private RaftNode<Long, Long> node(NodeId id) {
    return requireNonNull(nodes.get(id));
  }

  @AfterEach
  void stop() {
    nodes.values().forEach(RaftNode::close);
  }

  private List<Finding> findings() {
    return nodes.values().stream()
        .flatMap(node -> node.health().findings().stream())
        .toList();
  }

  /** Waits until this is the only finding. A pause of the machine adds others for a moment. */
  private String awaitFinding(String text) {
    return Await.value(
            nodes.values(),
            this::findings,
            all -> all.size() == 1 && all.get(0).toString().contains(text))
        .get(0)
        .toString();
  }

  private void awaitRecovery() {
    Await.until(nodes.values(), () -> findings().isEmpty());
  }

  @Test
  @DisplayName("one of two followers reports that they cannot reach each other")
  void separatedFollowers() throws IOException {
    for (NodeId id : List.of(A, B, C)) {
      addresses.put(id, FreePorts.next());
    }
    Map<NodeId, NodeAddress> ofB = new TreeMap<>(addresses);
    ofB.put(C, FreePorts.next());
    Map<NodeId, NodeAddress> ofC = new TreeMap<>(addresses);
    ofC.put(B, FreePorts.next());
    start(A, addresses);
    start(B, ofB);
    start(C, ofC);
    Steady.elect(List.of(node(A)));

    assertThat(awaitFinding("although a can: " + ofB.get(C) + " refuses"))
        .isEqualTo("b cannot connect to c, although a can: " + ofB.get(C) + " refuses connections."
            + " Check the network and the firewall between b and c, and the address of c.");
    requireNonNull(transports.get(B)).setPeers(addresses);
    requireNonNull(transports.get(C)).setPeers(addresses);
    awaitRecovery();

    node(C).close();
    nodes.remove(C);
    assertThat(awaitFinding("refuses connections). Start it"))
        .matches("c has not answered for [\\d.]+ s \\(" + addresses.get(C)
            + " refuses connections\\)\\. Start it, .*");
    try (RaftClient<Long, Long> client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(
            requireNonNull(addresses.get(A)).toString(),
            requireNonNull(addresses.get(B)).toString())
        .build()) {
      List<ServerReport> reports = Await.value(
          nodes.values(),
          () -> client.reports().join(),
          all -> all.size() > 1 && kinds(all).equals(List.of("no-answer")));
      assertThat(reports).extracting(server -> server.status().self()).containsExactly(A, B);
    }
  }

  private static List<String> kinds(List<ServerReport> reports) {
    return Health.findings(reports.stream().map(ServerReport::health).toList()).stream()
        .map(Finding::kind)
        .toList();
  }

  @Test
  @DisplayName("a server reports that its certificate expires within a week")
  void expiringCertificate(@TempDir Path directory) throws Exception {
    Authority authority = new Authority();
    String address = FreePorts.next().toString();
    nodes.put(
        A,
        RaftNode.<Long, Long>builder(entry -> entry.command(), Codec.int64())
            .transport(NettyTransport.builder("cluster", A)
                .listen(address)
                .tls(authority.write(
                    directory,
                    authority.certificate(
                        Authority.builder("a", 6)
                            .notBefore(Instant.now().minus(Duration.ofDays(84))),
                        "a")))
                .build())
            .storage(MemoryLogStorage.create())
            .seeds(Map.of(A, address))
            .start());

    assertThat(awaitFinding("certificate"))
        .startsWith("The certificate of a expires in 5 days. Replace " + directory);
    authority.write(directory, authority.certificate(30, "a"));
    awaitRecovery();
  }
}
