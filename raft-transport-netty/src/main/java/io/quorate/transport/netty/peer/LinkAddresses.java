// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.connection.Connection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The addresses at which a link looks for its server. An operator has written the <em>listed</em>
 * ones, in a configuration or in the settings. The server itself has told the <em>announced</em>
 * one. Confined to the event loop.
 */
final class LinkAddresses {
  /** The first address counts, and the others may be right if the server has moved. */
  private List<NodeAddress> listed;

  private int next;
  private @Nullable NodeAddress announced;

  /** Whether the connection on which the server has announced its address is still open. */
  private boolean isAnnouncing;

  /** Address of the last connection, or null if there was none yet. */
  private @Nullable NodeAddress lastUsed;

  private @Nullable InetAddress lastHost;

  LinkAddresses(NodeAddress first) {
    listed = List.of(first);
  }

  NodeAddress first() {
    return listed.get(0);
  }

  /** Returns the listed address for the next attempt. */
  NodeAddress next() {
    return listed.get(next);
  }

  int count() {
    return listed.size();
  }

  boolean isListed(NodeAddress address) {
    return listed.contains(address);
  }

  /** Replaces the listed addresses. Returns whether the first one has changed. */
  boolean list(List<NodeAddress> addresses) {
    boolean hasMoved = !addresses.get(0).equals(first());
    listed = addresses;
    next = hasMoved ? 0 : next % listed.size();
    return hasMoved;
  }

  /** Gives the next listed address its turn. */
  void rotate() {
    next = (next + 1) % listed.size();
  }

  /** Returns whether the server has told another address than this one before. */
  boolean hasAnnouncedOtherThan(NodeAddress address) {
    return announced != null && !announced.equals(address);
  }

  /** Notes the address that the server tells. Returns whether it is new. */
  boolean announce(NodeAddress address) {
    boolean isNew = !address.equals(announced);
    announced = address;
    isAnnouncing = true;
    return isNew;
  }

  void endAnnouncement() {
    isAnnouncing = false;
  }

  /**
   * Returns the announced address, or null if the link must not try it. An old announcement counts
   * only if the last connection went there. Otherwise a server that restarts behind a proxy would
   * be found at whichever address happens to be tried first.
   */
  @Nullable
  NodeAddress fallback() {
    return announced != null && (isAnnouncing || wasUsedLast(announced)) ? announced : null;
  }

  /** Gives this address the next turn if it is listed, and otherwise the first one. */
  void beginWith(NodeAddress address) {
    next = Math.max(0, listed.indexOf(address));
  }

  void onConnected(NodeAddress address, Connection connection) {
    beginWith(address);
    lastUsed = address;
    if (connection.channel().remoteAddress() instanceof InetSocketAddress remote) {
      lastHost = remote.getAddress();
    }
  }

  /** Returns whether the last connection went to this address, also under a name. */
  boolean wasUsedLast(NodeAddress address) {
    return address.equals(lastUsed)
        || (lastUsed != null
            && lastHost != null
            && lastUsed.port() == address.port()
            && lastHost.getHostAddress().equals(address.host()));
  }

  @Nullable
  InetAddress lastHost() {
    return lastHost;
  }
}
