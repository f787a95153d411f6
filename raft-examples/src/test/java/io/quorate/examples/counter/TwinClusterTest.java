// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import io.quorate.examples.TlsOptions;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Two clusters have the same name, and so have their servers. */
@Tag("thorough")
@Timeout(180)
class TwinClusterTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");
  private static final int TRANSFERS = 5;

  /** Number of connections that the other cluster opens to n3 of this one. */
  private static final int CALLS = 4;

  @RegisterExtension
  private final ServerProcesses servers = new ServerProcesses();

  private final Recordings toN1 = new Recordings();
  private final Recordings toN2 = new Recordings();
  private final Recordings toN3 = new Recordings();

  /** Bytes that arrived at one server, by connection. */
  private static final class Recordings {
    final Queue<ByteArrayOutputStream> connections = new ConcurrentLinkedQueue<>();

    OutputStream next() {
      ByteArrayOutputStream connection = new ByteArrayOutputStream();
      connections.add(connection);
      return connection;
    }

    boolean hasProvenMessages() {
      return !ofServers().isEmpty();
    }

    /** Returns the connections with Raft messages. Those of clients could do anything. */
    List<ByteArrayOutputStream> ofServers() {
      return connections.stream()
          .filter(one -> HostilePeer.hasProvenMessages(one.toByteArray()))
          .toList();
    }
  }

  @Test
  @DisplayName("neither disturbs the other one, nor does a replay of its traffic")
  void areSeparate(@TempDir Path directory) throws Exception {
    Siege siege = new Siege(servers);
    siege.awaitNumber();
    servers.startLoad();
    runTwin(directory);
    siege.requireUnharmed();

    servers.startLoad();
    Siege replay = new Siege(servers);
    toN1.ofServers().forEach(one -> replay.begin(N1, Siege.saying(one.toByteArray())));
    toN2.ofServers().forEach(one -> replay.begin(N2, Siege.saying(one.toByteArray())));
    servers.awaitAdditions(200);
    replay.end();
    replay.requireUnharmed();
  }

  /** Runs another cluster. Its first two servers soon find n3 of this one in place of theirs. */
  private void runTwin(Path directory) throws Exception {
    try (TcpProxy linkToN1 = TcpProxy.to().tap(toN1::next);
        TcpProxy linkToN2 = TcpProxy.to().tap(toN2::next);
        TcpProxy linkToN3 = TcpProxy.to().tap(toN3::next)) {
      String links =
          "n1=" + linkToN1.address() + ",n2=" + linkToN2.address() + ",n3=" + linkToN3.address();
      try (LocalCluster twin = new LocalCluster(directory, List.of("--cluster", links))) {
        linkToN1.target(port(twin, N1));
        linkToN2.target(port(twin, N2));
        linkToN3.target(port(twin, N3));
        for (NodeId node : LocalCluster.SEEDS) {
          twin.start(node);
        }
        List<String> addresses = List.of(twin.address(N1), twin.address(N2));
        try (RaftClient<Long, Long> client =
            ClientCommand.connect(addresses, 60, new TlsOptions())) {
          client.propose(1L).join();
          twin.kill(N3);
          while (!toN1.hasProvenMessages() || !toN2.hasProvenMessages()) {
            client.propose(1L).join();
            Thread.sleep(20);
          }
          // Messages of later terms than here would do the most harm.
          for (int i = 0; i < TRANSFERS; i++) {
            client.transferLeadership().exceptionally(failure -> N1).join();
          }
          client.propose(1L).join();
        }
        // The client is closed, because it could follow the link too, and clients prove no cluster.
        int before = toN3.connections.size();
        linkToN3.target(port(servers.cluster(), N3));
        while (toN3.connections.size() < before + CALLS) {
          Thread.sleep(20);
        }
      }
    }
  }

  private static int port(LocalCluster cluster, NodeId server) {
    return NodeAddress.of(cluster.address(server)).port();
  }
}
