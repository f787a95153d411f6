// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.message.Message;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NettyTransportBuilder;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.TransportListener;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The configuration has a proxy as the address of server B, which announces its own port. */
@ExtendWith(LeaksFail.class)
@Tag("slow")
class ProxiedServerTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final int BYTES = 100_000;

  private final NodeAddress addressOfA = FreePorts.next();
  private final NodeAddress ownAddress = FreePorts.next();
  private final Recorder recorderOfB = new Recorder();
  private final List<NodeAddress> used = new CopyOnWriteArrayList<>();
  private final List<NettyTransport> transports = new ArrayList<>();
  private final TcpProxy proxy = new TcpProxy(LoopbackPorts.reserve()).target(ownAddress.port());
  private final NodeAddress configured = NodeAddress.of(proxy.address());
  private final CompletableFuture<Boolean> repair = new CompletableFuture<>();

  ProxiedServerTest() throws IOException {}

  @AfterEach
  void close() {
    repair.complete(true);
    transports.forEach(NettyTransport::close);
    proxy.close();
  }

  private NettyTransport start(NettyTransportBuilder builder, Recorder receiver)
      throws IOException {
    NettyTransport transport = builder.build();
    transports.add(transport);
    var members = ClusterConfiguration.ofVoters(Map.of(A, "" + addressOfA, B, proxy.address()));
    transport.update(
        GroupId.FIRST, new ClusterView(transport.self(), new ClusterNumber(1, 2), 0, members));
    transport.start(new Transport.Receiver() {
      @Override
      public void receive(Message message) {
        receiver.receive(message);
      }
    });
    return transport;
  }

  private NettyTransport startA(Duration deadAfter) throws IOException {
    TransportListener listener = new TransportListener() {
      @Override
      public void connected(NodeId node, NodeAddress address) {
        used.add(address);
      }
    };
    return start(
        Untimed.transport("cluster", A).listen(addressOfA).listener(listener).deadAfter(deadAfter),
        new Recorder());
  }

  private NettyTransport startB() throws IOException, InterruptedException {
    Recorder events = new Recorder();
    NettyTransport b =
        start(Untimed.transport("cluster", B).listen(ownAddress).listener(events), recorderOfB);
    assertThat(events.nextEvent()).isEqualTo("connected a");
    return b;
  }

  private void awaitUse(NodeAddress address) {
    Await.until(() -> !used.isEmpty() && used.getLast().equals(address));
  }

  private static Message large() {
    return new StatusResponse(A, B, 1, Bytes.wrap(new byte[BYTES]));
  }

  private void send(NettyTransport a) throws InterruptedException {
    a.send(List.of(large()));
    assertThat(recorderOfB.nextMessage()).isEqualTo(large());
  }

  @Test
  @DisplayName("messages pass the proxy, also after restarts of the server")
  void keepsToProxy() throws Exception {
    NettyTransport a = startA(Untimed.NEVER);
    proxy.roundTrip(Duration.ofMillis(20));
    for (int start = 0; start < 3; start++) {
      used.clear();
      NettyTransport b = startB();
      awaitUse(configured);
      // These messages take longer than the head start of the configured address.
      for (int sent = 0; sent < 30; sent++) {
        send(a);
      }
      proxy.requireCarried(30 * BYTES);
      b.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"refuses", "hangs up", "is silent"})
  @DisplayName("the announced address serves only while the proxy fails")
  void returnsToProxy(String fault) throws Exception {
    NettyTransport a = startA(Untimed.NEVER);
    startB();
    awaitUse(configured);

    switch (fault) {
      case "refuses" -> proxy.stopListening();
      case "hangs up" -> proxy.set(TcpProxy.State.CUT);
      default -> proxy.set(TcpProxy.State.HELD);
    }
    proxy.reset();
    awaitUse(ownAddress);
    send(a);
    assertThat(a.whyUnreachable(B)).isNull();

    proxy.resumeListening();
    proxy.set(TcpProxy.State.OPEN);
    awaitUse(configured);
    send(a);
    proxy.requireCarried(BYTES);
  }

  @Test
  @DisplayName("parts of snapshots also take the announced address, and return to the proxy")
  void bulkLane() throws Exception {
    proxy.set(TcpProxy.State.CUT);
    NettyTransport a = startA(Untimed.NEVER);
    startB();
    awaitUse(ownAddress);
    Message chunk = BulkLaneTest.chunk(0, BYTES);
    a.send(List.of(chunk));
    assertThat(recorderOfB.nextMessage()).isEqualTo(chunk);

    proxy.set(TcpProxy.State.OPEN);
    Await.until(() -> {
      a.send(List.of(chunk));
      return proxy.bytesToTargets() > BYTES;
    });
  }

  @Test
  @DisplayName("a link returns to the proxy also from an address that the application has given")
  void returnsFromGivenAddress() throws Exception {
    proxy.set(TcpProxy.State.CUT);
    startA(Untimed.NEVER).setPeers(Map.of(B, ownAddress));
    startB();
    awaitUse(ownAddress);

    proxy.set(TcpProxy.State.OPEN);
    awaitUse(configured);
  }

  @Test
  @DisplayName("an empty server at the old address gets no secret while the member runs elsewhere")
  void emptyTwin() throws Exception {
    proxy.target();
    startA(Untimed.NEVER);
    NettyTransport member = startB();
    awaitUse(ownAddress);
    CompletableFuture<ClusterNumber> told = new CompletableFuture<>();
    NettyTransport twin =
        Untimed.transport("cluster", B).peer(A, "" + addressOfA).build();
    transports.add(twin);
    twin.update(
        GroupId.FIRST, new ClusterView(B, ClusterNumber.UNKNOWN, 7, ClusterConfiguration.EMPTY));
    twin.start(new Transport.Receiver() {
      @Override
      public void receive(Message message) {}

      @Override
      public void clusterTold(GroupId group, ClusterNumber cluster) {
        told.complete(cluster);
      }
    });

    proxy.target(RawEnd.addressOf(twin).port());
    Await.until(() -> proxy.connections() >= 3);
    assertThat(told).isNotDone();

    // Now the empty server counts as the member on a new disk.
    member.close();
    Await.until(told::isDone);
  }

  @Test
  @DisplayName("a private address that does not answer never keeps the link from the mapped port")
  void privateAddress() throws Exception {
    try (ServerSocket silent = RawEnd.listen()) {
      proxy.set(TcpProxy.State.CUT);
      NettyTransport a = startA(Untimed.NEVER);
      String announced = RawEnd.addressOf(silent).toString();
      start(Untimed.transport("cluster", B).listen(ownAddress).advertise(announced), recorderOfB);

      try (RawEnd waiting = RawEnd.accept(silent)) {
        assertThat(waiting.read().type()).isEqualTo(FrameType.HELLO);
        proxy.set(TcpProxy.State.OPEN);
        awaitUse(configured);
        send(a);
      }
    }
  }

  /** Starts both servers, with a proxy that stalls at large packets until it is repaired. */
  private NettyTransport startWithWrongMtu(NodeAddress announced) throws IOException {
    proxy.tap(() -> new ByteArrayOutputStream() {
      @Override
      public synchronized void write(byte[] bytes, int offset, int length) {
        if (length > 1_400) {
          repair.join();
        }
      }
    });
    Duration deadAfter = Duration.ofMillis(400);
    NettyTransport a = startA(deadAfter);
    start(
        Untimed.transport("cluster", B)
            .listen(ownAddress)
            .advertise("" + announced)
            .deadAfter(deadAfter),
        recorderOfB);
    awaitUse(configured);
    return a;
  }

  @Test
  @DisplayName("connections that stall at their first large packet are named as the cause")
  void stalls() throws Exception {
    NettyTransport a = startWithWrongMtu(FreePorts.next());
    Await.until(() -> {
      a.send(List.of(large()));
      return used.size() > 3 && String.valueOf(a.whyUnreachable(B)).matches("b runs.*MTU");
    });
  }

  @Test
  @DisplayName("a link leaves a proxy that stalls after each handshake, and returns later")
  @Tag("thorough")
  void leavesStallingProxy() throws Exception {
    NettyTransport a = startWithWrongMtu(ownAddress);
    used.clear();
    Await.until(() -> {
      a.send(List.of(large()));
      return used.contains(ownAddress) || used.size() > 8;
    });
    assertThat(used).contains(ownAddress);
    send(a);

    repair.complete(true);
    awaitUse(configured);
  }

  @Test
  @DisplayName(
      "calls for a member that runs elsewhere do not hold an empty seed at its old address")
  void seedAtOldAddress() throws Exception {
    proxy.target();
    startA(Untimed.NEVER);
    NettyTransport member = startB();
    awaitUse(ownAddress);
    List<Message> holds = new CopyOnWriteArrayList<>();
    NettyTransport seed = Untimed.transport("cluster", B).build();
    transports.add(seed);
    var seeds = ClusterConfiguration.ofVoters(Map.of(B, proxy.address()));
    seed.update(GroupId.FIRST, new ClusterView(B, ClusterNumber.UNKNOWN, 7, seeds, true));
    seed.start(holds::add);

    proxy.target(RawEnd.addressOf(seed).port());
    Await.until(() -> proxy.connections() >= 2);
    assertThat(holds).isEmpty();

    member.close();
    Await.until(() -> !holds.isEmpty());
  }
}
