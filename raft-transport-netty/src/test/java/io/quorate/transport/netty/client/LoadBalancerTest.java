// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.session.SessionCommand;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.route.ClientServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client that knows only the address of a load balancer. */
@Timeout(120)
@Tag("slow")
class LoadBalancerTest {
  @Test
  void connectsAgainWhenItsServerHasNoLeader() throws Exception {
    try (ScriptedServers servers = new ScriptedServers();
        TcpProxy balancer = TcpProxy.to(servers.addresses().get(0).port());
        UntimedClient client = new UntimedClient(List.of(NodeAddress.of(balancer.address())))) {
      assertThat(client.propose("first").join().result()).isEqualTo("a");
      servers.a.mode = ScriptedServers.Mode.SLOW;
      servers.a.leader = null;
      servers.electSecond();
      var stranded = client.propose("second");

      Await.until(() -> balancer.connections() > 1);
      assertThat(servers.a.held).as("no other server is better yet").hasSizeLessThan(2);
      balancer.target(servers.addresses().get(1).port());

      assertThat(stranded.join().result()).isEqualTo("b");
      assertThat(client.propose("third").join().result()).isEqualTo("b");
    }
  }

  @Test
  void aRestrictedClientNeverGoesAroundIt() throws IOException {
    try (CounterCluster cluster = new CounterCluster()) {
      cluster.start();
      try (TcpProxy balancer =
              TcpProxy.to(requireNonNull(cluster.addresses.get(NodeId.of("c"))).port());
          var client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
              .servers(balancer.address())
              .onlyGivenServers(true)
              .timeout(Await.LIMIT)
              .build()) {
        assertThat(client.reports().join()).hasSize(1);
        for (int i = 0; i < 100; i++) {
          client.propose(1L).join();
        }
        balancer.requireCarried(100L * SessionCommand.HEADER_BYTES);
      }
    }
  }

  @Test
  void noCallWaitsForAMembersAddressThatLeadsNowhere() throws IOException {
    NodeId self = NodeId.of("a");
    NodeAddress address = FreePorts.next();
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        var node = RaftNode.<String, String>builder(entry -> entry.command(), Codec.utf8())
            .clients(Codec.utf8())
            .attribute("quorate.clients", "127.0.0.1:" + silent.getLocalPort())
            .transport(Untimed.transport("cluster", self).listen(address).build())
            .storage(MemoryLogStorage.create())
            .config(Steady.ALONE)
            .seeds(Map.of(self, address.toString()))
            .start();
        TcpProxy balancer = TcpProxy.to(address.port());
        UntimedClient client = new UntimedClient(List.of(NodeAddress.of(balancer.address())))) {
      node.propose("ready").join();
      Await.until(() -> !node.status().configuration().member(self).attributes().isEmpty());
      client.propose("first").join();

      assertThat(client.<Integer>ask(servers -> servers.all().size())).isEqualTo(2);
      assertThat(
              client.<Boolean>ask(servers -> servers.link(servers.all().get(0)).isIdle()))
          .isFalse();
      assertThat(client.<Boolean>ask(
              servers -> servers.isAvoided(servers.all().get(0), System.nanoTime())))
          .isFalse();
      assertThat(client.<NodeAddress>ask(ClientServers::current)).hasToString(balancer.address());
    }
  }
}
