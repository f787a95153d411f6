// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.quorate.transport.netty.NodeAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** The address that this server tells others. */
public final class OwnAddress {
  private final @Nullable NodeAddress advertised;
  private final NodeAddress listen;

  /** Address on which this server listens, or null before the start. It has the port in use. */
  private volatile @Nullable InetSocketAddress bound;

  /**
   * Creates the address of a server that does not listen yet. The advertised address may be null.
   */
  public OwnAddress(@Nullable NodeAddress advertised, NodeAddress listen) {
    this.advertised = advertised;
    this.listen = listen;
  }

  /** Sets the address on which this server listens now. */
  public void listensOn(InetSocketAddress address) {
    bound = address;
  }

  /**
   * Returns the address as {@code host:port}, or an empty string while this server does not listen.
   *
   * @param end this end of a connection. If the server listens on all addresses, it tells the host
   *     of this end, which the other server can reach.
   */
  String toldAt(SocketAddress end) {
    if (advertised != null) {
      return advertised.toString();
    }
    InetSocketAddress listens = bound;
    if (listens == null) {
      return "";
    }
    String host = listens.getAddress().isAnyLocalAddress() && end instanceof InetSocketAddress local
        ? local.getAddress().getHostAddress()
        : listen.host();
    return new NodeAddress(host, listens.getPort()).toString();
  }

  boolean isAdvertised(String address) {
    return advertised != null && advertised.toString().equalsIgnoreCase(address);
  }
}
