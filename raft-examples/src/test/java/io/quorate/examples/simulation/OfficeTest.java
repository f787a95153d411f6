// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.structures.Structures;
import io.quorate.testing.ApplicationCluster;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OfficeTest {
  /** The application, with two groups. In production, its builder has Netty and a directory. */
  record Office(RaftNode<Acquire, Boolean> leases, Structures structures) implements AutoCloseable {
    static Office start(RaftServer.Builder builder) throws IOException {
      RaftServer server = builder.start();
      var leases = server
          .node(1, Leases.byTimeInCommand(), Acquire.codec())
          .clients(FLAG)
          .start();
      return new Office(
          leases, Structures.builder().lease(Duration.ofSeconds(1)).start(server, 2));
    }

    @Override
    public void close() {
      structures.close();
    }
  }

  static final Codec<Boolean> FLAG =
      Codec.of(flag -> Bytes.utf8(flag ? "y" : ""), bytes -> !bytes.isEmpty());

  @Test
  void aWipedServerCatchesUp() {
    try (var cluster = ApplicationCluster.start(3, test -> Office.start(test.builder()))) {
      NodeId id = cluster.leader(2);
      cluster.application(id).structures().counter("orders").incrementAndGet();
      cluster.crash(id);
      cluster.restartWiped(id);
      cluster.awaitEqualStates();
      assertThat(cluster.application(id).structures().counter("orders").get()).isOne();
    }
  }

  @Test
  void aClientFindsTheNextLeader() {
    try (var cluster = ApplicationCluster.startOnLoopback(
            3,
            (id, address) ->
                NettyTransport.builder("office", id).listen(address).build(),
            test -> Office.start(test.builder()));
        var client = RaftClient.builder("office", Acquire.codec(), FLAG)
            .servers(cluster.addresses().values())
            .group(1)
            .build()) {
      client.propose(new Acquire("printer", "ann", 500, 1000)).join();
      cluster.crash(cluster.leader(1));
      var second = client.propose(new Acquire("printer", "bob", 500, 1200));
      assertThat(second.join().result()).isFalse();
    }
  }
}
