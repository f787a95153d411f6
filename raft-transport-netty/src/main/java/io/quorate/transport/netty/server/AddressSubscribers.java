// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import io.netty.util.NetUtil;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.MemberHosts;
import io.quorate.transport.netty.connection.Connection;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells clients the IP addresses of the other servers, and each change. A client that only asked
 * now and then could miss a whole rollout. Confined to the event loop.
 *
 * <p>A server answers only a client that has dialled the server's own IP address and port, so that
 * no client goes around a tunnel. Changing the JVM's DNS cache was rejected, because it belongs to
 * the application.
 */
final class AddressSubscribers {
  private record Peer(Connection connection, Bytes host) {}

  private final Map<NodeId, Peer> peers = new HashMap<>();
  private final Set<Connection> clients = new HashSet<>();

  /** Notes a server that has proved its cluster, for as long as it stays connected. */
  void onPeer(NodeId id, Connection connection, @Nullable NodeAddress announced) {
    byte[] host =
        announced == null ? null : NetUtil.createByteArrayFromIpAddressString(announced.host());
    if (host == null && connection.channel().remoteAddress() instanceof InetSocketAddress remote) {
      host = remote.getAddress().getAddress();
    }
    if (host != null) {
      Peer peer = new Peer(connection, Bytes.wrap(host));
      peers.put(id, peer);
      connection
          .channel()
          .closeFuture()
          .addListener(
              closed -> peers.values().removeIf(each -> each.connection.equals(connection)));
      tell(List.copyOf(clients));
    }
  }

  /** Takes a request. A client behind a proxy gets no answer, so that it never goes around it. */
  void onRequest(Connection client, Bytes request) {
    if (client.channel().localAddress() instanceof InetSocketAddress own
        && MemberHosts.isDirect(request, own)
        && clients.add(client)) {
      client.channel().closeFuture().addListener(closed -> clients.remove(client));
      tell(List.of(client));
    }
  }

  private void tell(List<Connection> receivers) {
    Map<NodeId, Bytes> hosts = new HashMap<>();
    peers.forEach((id, peer) -> hosts.put(id, peer.host));
    BytesPayload all = new BytesPayload(MemberHosts.write(hosts));
    for (Connection client : receivers) {
      // Nothing may pile up for a client that does not read. The next answer is complete again.
      if (client.channel().isWritable()) {
        client.write(FrameType.HOSTS, Batch.HEADER, all);
        client.flush();
      }
    }
  }
}
