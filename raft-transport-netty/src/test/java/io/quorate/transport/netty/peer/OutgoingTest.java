// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static io.quorate.transport.netty.fixtures.Messages.append;
import static io.quorate.transport.netty.fixtures.Messages.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.Message;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.tls.TlsLayer;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OutgoingTest {
  private static final NodeId SELF = NodeId.of("self");

  private final NetworkThread network = new NetworkThread("test");
  private final List<NodeId> linkedTo = new ArrayList<>();
  private final List<OutgoingLink> links = new ArrayList<>();
  private Executor names = Runnable::run;
  private final Outgoing outgoing = new Outgoing(network.loop(), this::link);

  @AfterEach
  void close() {
    network.shutdown();
  }

  @Test
  @DisplayName("limits the number of addresses that other servers have told")
  void limitsLearnedAddresses() throws Exception {
    for (int i = 0; i <= Outgoing.MAX_LEARNED; i++) {
      outgoing.nodeConnected(node(i), NodeAddress.of("host:1"), GroupId.FIRST, false);
    }
    network.loop().submit(() -> {}).sync();
    assertThat(linkedTo).hasSize(Outgoing.MAX_LEARNED).doesNotContain(node(Outgoing.MAX_LEARNED));

    outgoing.nodeDisconnected(node(0));
    outgoing.nodeConnected(
        node(Outgoing.MAX_LEARNED), NodeAddress.of("host:1"), GroupId.FIRST, false);
    network.loop().submit(() -> {}).sync();
    assertThat(linkedTo).contains(node(Outgoing.MAX_LEARNED));
  }

  @Test
  @DisplayName("the limit does not apply to peers, which may have moved")
  void learnsAddressesOfPeers() throws Exception {
    NodeId b = NodeId.of("b");
    names = task -> {}; // The former address of b is never resolved.
    for (int i = 0; i < Outgoing.MAX_LEARNED; i++) {
      outgoing.nodeConnected(node(i), NodeAddress.of("host:1"), GroupId.FIRST, false);
    }
    outgoing.linkTo(Map.of(b, List.of(NodeAddress.of("former:1"))), Map.of());
    try (ServerSocket moved = RawEnd.listen()) {
      outgoing.nodeConnected(b, RawEnd.addressOf(moved), GroupId.FIRST, true);
      RawEnd.accept(moved).close();
    }
  }

  @Test
  @DisplayName("a link waits at most 200 ms between two attempts")
  void retriesSoon() {
    for (int failures = 0; failures < 100; failures++) {
      assertThat(ReconnectBackoff.pauseMillis(failures)).isBetween(25L, 200L);
    }
  }

  @Test
  @DisplayName("a message that cannot be sent does not use up the limit of its link")
  void givesBackBytes() throws Exception {
    NodeId b = NodeId.of("b");
    Message append = append(SELF, b, 9 << 20);
    // The link fails when it connects, which it does for its first message.
    names = task -> {
      throw new IllegalStateException("on purpose");
    };
    outgoing.nodeConnected(b, NodeAddress.of("host:1"), GroupId.FIRST, false);
    network.loop().submit(() -> {}).sync();
    outgoing.send(List.of(vote(SELF, b, 1), append));
    network.loop().submit(() -> {}).sync();

    assertThat(links.get(0).limitFor(append).add(1)).isTrue();
  }

  private static NodeId node(int number) {
    return NodeId.of("n" + number);
  }

  private PeerLinks link(NodeId node, NodeAddress address) {
    linkedTo.add(node);
    return new PeerLinks(
        link(node, address, Lane.LANE_CONSENSUS), link(node, address, Lane.LANE_BULK));
  }

  private OutgoingLink link(NodeId node, NodeAddress address, Lane lane) {
    LocalEnd local = RawEnd.localEnd("cluster", ClusterView.ofNewServer(SELF));
    NetworkSettings settings = local.settings();
    Dialer dialer =
        new Dialer(network, network.bootstrap(settings), settings, names, TlsLayer.NONE);
    OutgoingLink link = new OutgoingLink(node, address, lane, local, dialer);
    links.add(link);
    return link;
  }
}
