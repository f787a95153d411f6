// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Query;
import io.quorate.RaftNode;
import io.quorate.UnavailableException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.fixtures.RequestReceiver;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Clients whose timeout never passes, so that only an answer can end a call. */
@Timeout(30)
@Tag("slow")
class FinalRefusalTest {
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @Test
  void endsWhenAllServersBelongToAnotherCluster() throws IOException {
    RaftClient<String, String> client = client(start("other"), start("third"));

    assertThatThrownBy(client.propose("x")::join)
        .hasCauseInstanceOf(UnavailableException.class)
        .hasMessageContaining("another cluster");
    assertThatThrownBy(client.reports()::join).hasMessageContaining("name of the cluster");
  }

  @Test
  void waitsForAServerThatMayStillSayYes() throws IOException {
    String late = LoopbackPorts.reserveAddress();
    var applied = client(start("other"), late).propose("x");
    start("cluster", late, Map.of(NodeId.of("a"), late));

    assertThat(applied.join().result()).isEqualTo("x");
  }

  @Test
  void endsWhenNoServerHasTheId() throws IOException {
    RaftClient<String, String> client = client(start("cluster"));

    assertThatThrownBy(client.snapshot(NodeId.of("n9"))::join).hasMessageContaining("not n9");
  }

  @Test
  void asksOnceForAnAnswerThatIsTooLarge() throws IOException {
    AtomicInteger asked = new AtomicInteger();
    Bytes large = Bytes.wrap(new byte[Frame.MAX_BYTES + 1]);
    NettyTransport server =
        Untimed.transport("cluster", NodeId.of("a")).listen("127.0.0.1:0").build();
    open.add(server);
    server.start(RequestReceiver.of((bytes, role, responder) -> {
      if (ClientRequest.fromBytes(bytes).action() instanceof ClientRequest.Ask) {
        asked.incrementAndGet();
        responder.accept(large);
      } else {
        responder.accept(ClientResponse.of(Outcome.REFUSED, "only queries").toBytes());
      }
    }));
    var answer = client(RawEnd.addressOf(server).toString()).query(Query.of("all", Codec.utf8()));

    assertThatThrownBy(answer::join)
        .hasCauseInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("does not fit");
    assertThat(asked).hasValue(1);
  }

  @Test
  @EnabledOnOs(OS.LINUX) // Other systems have only one loopback address.
  void leavesAnAddressOfANameWhoseServerKnowsNoMembers() throws IOException {
    int port = LoopbackPorts.reserve();
    String member = "127.0.0.3:" + port;
    start("cluster", "127.0.0.1:" + port, Map.of(NodeId.of("0"), LoopbackPorts.reserveAddress()));
    start("cluster", member, Map.of(NodeId.of("a"), member));
    List<InetAddress> hosts = new ArrayList<>();
    for (String host : List.of("127.0.0.1", "127.0.0.2", "127.0.0.3")) {
      hosts.add(InetAddress.getByName(host));
    }

    try (UntimedClient client = new UntimedClient(
        List.of(new NodeAddress("all.test", port)),
        Untimed.settings("cluster", settings -> settings.nameResolver = name -> hosts))) {
      assertThat(client.propose("x").join().result()).isEqualTo("x");
    }
  }

  private String start(String cluster) throws IOException {
    String address = LoopbackPorts.reserveAddress();
    start(cluster, address, Map.of(NodeId.of("a"), address));
    return address;
  }

  private void start(String cluster, String address, Map<NodeId, String> seeds) throws IOException {
    NodeId self = NodeId.of("a");
    var node = RaftNode.<String, String>builder(entry -> entry.command(), Codec.utf8())
        .clients(Codec.utf8())
        .transport(Untimed.transport(cluster, self).listen(address).build())
        .storage(MemoryLogStorage.create());
    open.add((seeds.containsKey(self) ? node.bootstrap(seeds) : node.seeds(seeds)).start());
  }

  private RaftClient<String, String> client(String... servers) {
    RaftClient<String, String> client = RaftClient.builder("cluster", Codec.utf8(), Codec.utf8())
        .servers(servers)
        .timeout(Untimed.NEVER)
        .build();
    open.add(0, client);
    return client;
  }
}
