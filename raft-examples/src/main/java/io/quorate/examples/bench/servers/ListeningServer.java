// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NettyTransportBuilder;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.Tls;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A server in this JVM. It listens on a free port. */
public abstract class ListeningServer implements BenchServer {
  final NettyTransport transport;
  private final NodeId id;

  ListeningServer(NodeId id, @Nullable Tls tls) {
    this(network -> tls == null ? network : network.tls(tls), id);
  }

  ListeningServer(UnaryOperator<NettyTransportBuilder> settings, NodeId id) {
    NettyTransportBuilder network = NettyTransport.builder("bench", id).listen("127.0.0.1:0");
    this.id = id;
    this.transport = settings.apply(network).build();
  }

  @Override
  public NodeId id() {
    return id;
  }

  @Override
  public int port() {
    return transport.localAddress().getPort();
  }

  @Override
  public void connect(String addresses) {
    Map<NodeId, NodeAddress> peers = new TreeMap<>();
    NodeAddress.parseSeeds(addresses)
        .forEach((peer, text) -> peers.put(peer, NodeAddress.of(text)));
    transport.setPeers(peers);
  }
}
