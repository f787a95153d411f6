// SPDX-License-Identifier: Apache-2.0
package io.quorate.projects;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.testing.contract.TransportContract;
import io.quorate.transport.ByteTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The manual's transport over gRPC, whose limits keep their defaults. */
@Tag("slow")
class GrpcChannelTest {
  private static final List<NodeId> SERVERS =
      Stream.of("a", "b", "c").map(NodeId::of).toList();

  @TempDir
  static Path home;

  @BeforeAll
  static void createCertificates() throws Exception {
    StringBuilder trusted = new StringBuilder();
    for (NodeId id : SERVERS) {
      String command =
          "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=@ -keyout @.key -out @.pem";
      ChildProcess.run(
          new ProcessBuilder(command.replace("@", id.value()).split(" ", -1))
              .directory(home.toFile()),
          Await.LIMIT);
      trusted.append(Files.readString(home.resolve(id + ".pem")));
    }
    Files.writeString(home.resolve("trusted.pem"), trusted);
  }

  private static final class Network implements TransportContract.Fixture {
    final Map<NodeId, String> addresses = new TreeMap<>();

    Network() {
      SERVERS.forEach(id -> addresses.put(id, LoopbackPorts.reserveAddress()));
    }

    @Override
    public Transport transport(NodeId self) throws IOException {
      File certificate = home.resolve(self + ".pem").toFile();
      File key = home.resolve(self + ".key").toFile();
      File trusted = home.resolve("trusted.pem").toFile();
      URI own = URI.create("//" + addresses.get(self));
      var address = new InetSocketAddress(own.getHost(), own.getPort());

      var accepting = TlsServerCredentials.newBuilder()
          .keyManager(certificate, key)
          .trustManager(trusted)
          .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
          .build();
      var listener =
          NettyServerBuilder.forAddress(address, accepting).permitKeepAliveTime(5, SECONDS);
      var calling = TlsChannelCredentials.newBuilder()
          .keyManager(certificate, key)
          .trustManager(trusted)
          .build();
      Map<NodeId, ManagedChannel> peers = new ConcurrentHashMap<>();
      addresses.forEach((id, target) -> peers.put(
          id,
          Grpc.newChannelBuilder(target, calling)
              .overrideAuthority(id.value()) // The certificate must name that server.
              .disableRetry()
              .keepAliveTime(10, SECONDS)
              .build()));
      return ByteTransport.of(self, new GrpcChannel(listener, peers), 4 << 20);
    }
  }

  private static RaftNode<String, Long> start(Network network, NodeId self, RaftConfig config)
      throws IOException {
    AtomicLong letters = new AtomicLong();
    StateMachine<String, Long> machine =
        entry -> letters.addAndGet(entry.command().length());
    return RaftNode.builder(machine, Codec.utf8())
        .transport(network.transport(self))
        .config(config)
        .dataDirectory(home.resolve(self.value()))
        .seeds(network.addresses)
        .start();
  }

  @Test
  @DisplayName("a cluster replicates its largest command, and survives the restart of its leader")
  void cluster() throws IOException {
    Network network = new Network();
    RaftConfig defaults = RaftConfig.builder().requestTimeout(Await.LIMIT).build();
    assertThatThrownBy(() -> start(network, SERVERS.get(0), defaults))
        .hasMessageContaining("maxCommandBytes");
    RaftConfig config = defaults.toBuilder().maxCommandBytes(3 << 20).build();
    List<RaftNode<String, Long>> nodes = new ArrayList<>();
    try {
      for (NodeId id : SERVERS) {
        nodes.add(start(network, id, config));
      }
      nodes.forEach(node -> node.propose("x".repeat(3 << 20)).join());
      var leader = Steady.elect(nodes);
      leader.close();
      nodes.remove(leader);
      nodes.get(0).propose("x").join();
      nodes.add(start(network, leader.id(), config));
      assertThat(nodes.get(2).propose("x").join().result()).isEqualTo((9L << 20) + 2);
    } finally {
      Steady.close(nodes);
    }
  }

  @TestFactory
  @Tag("nightly")
  Stream<DynamicTest> keepsTheContract() {
    return TransportContract.checks(Network::new).stream()
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }
}
