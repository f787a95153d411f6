// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.settings;

import io.quorate.transport.netty.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/** Checks of a {@link NodeAddress} that are no part of the API. */
public final class AddressChecks {
  private AddressChecks() {}

  /** Returns whether others can connect to the address in this text. */
  public static boolean isValid(String text) {
    try {
      return NodeAddress.of(text).port() > 0;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /**
   * Returns the address if others can connect to it.
   *
   * @throws IllegalArgumentException if the port is 0
   */
  public static NodeAddress reachable(NodeAddress address) {
    if (address.port() == 0) {
      throw new IllegalArgumentException("no server can be reached at port 0: " + address);
    }
    return address;
  }

  /** Refuses a server that other machines could reach without TLS, unless it trusts them. */
  public static void requireProtected(NetworkSettings settings) throws IOException {
    if (!settings.needsLoopback()) {
      return;
    }
    for (NodeAddress own : Arrays.asList(settings.listenAddress(), settings.clientAddress())) {
      if (own != null && !resolve(own).isLoopbackAddress()) {
        throw new IOException("cannot listen on " + own + " without TLS, because anybody who"
            + " reaches the port could act as a server. Create certificates with \"quorate"
            + " certificates\", and set the property transport.tls or call tls on the transport's"
            + " builder. If you trust the whole network, set transport.trustedNetwork=true or call"
            + " trustedNetwork");
      }
    }
  }

  /** Returns the IP address to listen on. */
  public static InetAddress resolve(NodeAddress own) throws IOException {
    try {
      return InetAddress.getByName(own.host());
    } catch (UnknownHostException e) {
      throw new IOException("cannot listen on " + own + ": unknown host", e);
    }
  }
}
