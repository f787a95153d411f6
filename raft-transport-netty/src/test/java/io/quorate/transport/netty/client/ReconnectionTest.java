// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.client.ScriptedServers.Mode;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.route.RouteFinder;
import io.quorate.transport.netty.settings.NetworkSettings;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The handshakes that a client spends on servers which are busy, full or silent. */
@Timeout(60)
class ReconnectionTest {
  private static final NetworkSettings HASTY =
      Untimed.settings("cluster", settings -> settings.handshakeTimeout = Duration.ofSeconds(1));

  private static CompletableFuture<Bytes> ask(OneServerClient client) {
    return client.request(Bytes.utf8("x"), Untimed.NEVER);
  }

  /** Lets a request fail at the limit of its handshake, and returns the server's end of that. */
  private static RawEnd outlast(OneServerClient client, ServerSocket server) throws IOException {
    var request = ask(client);
    RawEnd end = accept(server);
    assertThatThrownBy(request::join).hasMessageContaining("no handshake in time");
    return end;
  }

  private static RawEnd accept(ServerSocket server) throws IOException {
    RawEnd end = RawEnd.accept(server);
    assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
    return end;
  }

  private static void assertWins(RawEnd winner) throws IOException {
    winner.sayWelcomeToClient("cluster", NodeId.of("a"));
    assertThat(winner.read().type()).isIn(FrameType.REQUEST, FrameType.REQUESTS);
  }

  @Test
  void aSlowHandshakeFailsItsRequestsAtTheLimitButServesLaterOnes() throws IOException {
    try (ServerSocket server = RawEnd.listen();
        OneServerClient client = new OneServerClient(HASTY, RawEnd.addressOf(server));
        RawEnd slow = outlast(client, server)) {
      var _ = ask(client);
      try (RawEnd second = accept(server)) {
        assertWins(slow);
        second.sayWelcomeToClient("cluster", NodeId.of("a"));
        assertThat(second.isClosedByOther()).isTrue();
      }
    }
  }

  @Test
  void aSecondHandshakeOvertakesASilentOneAsBehindALoadBalancer() throws IOException {
    try (ServerSocket server = RawEnd.listen();
        OneServerClient client = new OneServerClient(HASTY, RawEnd.addressOf(server));
        RawEnd silent = outlast(client, server)) {
      var _ = ask(client);
      try (RawEnd second = accept(server)) {
        assertWins(second);
        assertThat(silent.isClosedByOther()).isTrue();
      }
    }
  }

  @Test
  void aSilentHandshakeEndsAtLast() throws IOException {
    var settings =
        Untimed.settings("cluster", each -> each.handshakeTimeout = Duration.ofMillis(200));
    try (ServerSocket server = RawEnd.listen();
        OneServerClient client = new OneServerClient(settings, RawEnd.addressOf(server));
        RawEnd silent = outlast(client, server)) {
      assertThat(silent.isClosedByOther()).isTrue();
    }
  }

  @Test
  void aClientPausesAtAFullServerAndReturnsWhenThereIsRoom() throws IOException {
    try (ScriptedServers servers = new ScriptedServers(10);
        TcpProxy proxy = TcpProxy.to(servers.addresses().get(0).port());
        UntimedClient late = new UntimedClient(List.of(NodeAddress.of(proxy.address())))) {
      List<RawEnd> others = new ArrayList<>();
      while (others.size() < 8) {
        RawEnd other = RawEnd.connect(servers.a.transport.localAddress());
        others.add(other);
        other.sayHello(RawEnd.clientHello("cluster"));
        assertThat(other.read().type()).isEqualTo(FrameType.WELCOME);
      }
      int questions = 20;
      for (int i = 0; i < questions; i++) {
        CompletableFuture<Boolean> isAnswered = new CompletableFuture<>();
        late.network
            .loop()
            .execute(() -> late.sender.probe(
                NodeAddress.of(proxy.address()),
                System.nanoTime(),
                status -> isAnswered.complete(status != null)));
        assertThat(isAnswered.join()).isFalse();
      }
      assertThat(proxy.connections()).isLessThan(questions);

      for (RawEnd other : others) {
        other.close();
      }
      assertThat(late.propose("x").join().result()).isEqualTo("a");
    }
  }

  @Test
  void aLateRequestDialsOneOtherServerUntilThatOneCannotJudge() throws IOException {
    try (ScriptedServers servers = new ScriptedServers();
        UntimedClient client = new UntimedClient(servers.addresses())) {
      // The client is connected to its judge, so that a cold handshake cannot make that one late.
      client
          .network
          .loop()
          .execute(() -> client.sender.connect(servers.addresses().get(1), System.nanoTime()));
      Await.until(
          () -> client.ask(known -> known.link(servers.addresses().get(1)).isConnected()));
      servers.a.mode = Mode.SLOW;
      var _ = client.propose("x");
      Await.until(() -> servers.b.statusRequests.get() > 4);
      assertThat(servers.c.statusRequests).hasValue(0);

      servers.b.leader = null;
      Await.until(() -> servers.c.statusRequests.get() > 0);
    }
  }

  @Test
  void aSilentJudgeDoesNotTieTheClientToASilentServer() throws IOException {
    try (ScriptedServers servers = new ScriptedServers();
        UntimedClient client = new UntimedClient(servers.addresses())) {
      servers.a.mode = Mode.SILENT;
      servers.b.mode = Mode.SILENT;
      servers.c.leader = servers.c.id;
      servers.c.term = 2;
      assertThat(client.propose("x").join().result()).isEqualTo("c");
    }
  }

  @Test
  void aFailureDialsNoFurtherServerWhileTheCallsHaveOne() throws IOException {
    try (ScriptedServers servers = new ScriptedServers();
        UntimedClient client = new UntimedClient(servers.addresses())) {
      List<NodeAddress> all = servers.addresses();
      List<NodeAddress> probed = new ArrayList<>();
      RouteFinder finder = client.ask(
          known -> new RouteFinder(known, (link, receiver) -> probed.add(link.address())));
      for (NodeAddress server : all) {
        assertThat(probed).isEmpty();
        client.ask(known -> {
          finder.onDown(server);
          known.onFailed(server, System.nanoTime());
          finder.onFailure(System.nanoTime());
          return true;
        });
      }
      assertThat(probed).isEqualTo(all);
    }
  }
}
