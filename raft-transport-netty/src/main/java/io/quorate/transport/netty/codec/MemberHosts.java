// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;

/**
 * The payloads of {@link FrameType#HOSTS}. A client sends the IP address and the port that it has
 * dialled. A server sends the IP addresses of other servers. A reader ignores further bytes.
 */
public final class MemberHosts {
  private MemberHosts() {}

  /** Returns the request on a connection with this address at the server's end. */
  public static Bytes request(InetSocketAddress server) {
    return new WireWriter()
        .putSized(Bytes.wrap(server.getAddress().getAddress()))
        .putInt(server.getPort())
        .toBytes();
  }

  /**
   * Returns whether the client has dialled this very address, and not a proxy or a port mapping.
   */
  public static boolean isDirect(Bytes request, InetSocketAddress server) {
    Bytes direct = request(server);
    return request.size() >= direct.size() && request.until(direct.size()).equals(direct);
  }

  /** Returns the answer with these IP addresses. */
  public static Bytes write(Map<NodeId, Bytes> hosts) {
    WireWriter out = new WireWriter();
    return out.putList(
            hosts.entrySet(), host -> out.putNode(host.getKey()).putSized(host.getValue()))
        .toBytes();
  }

  /** Returns the IP addresses in an answer, as text. */
  public static Map<NodeId, String> read(Bytes answer) throws ProtocolException {
    Map<NodeId, String> hosts = new HashMap<>();
    try {
      WireReader in = new WireReader(answer, "the addresses of the servers");
      for (int left = in.getInt(); left > 0; left--) {
        hosts.put(
            in.getNode(), InetAddress.getByAddress(in.getSized().toByteArray()).getHostAddress());
      }
    } catch (IllegalArgumentException | UnknownHostException e) {
      throw new ProtocolException(String.valueOf(e.getMessage()));
    }
    return hosts;
  }
}
