// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import io.quorate.transport.netty.connection.Connection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the number of connections that others open to this server, so that file descriptors remain
 * for the log. Confined to the event loop.
 *
 * <p>Strangers must not lock out members. So clients get three quarters of the connections. If all
 * connections are in use, a new one replaces the oldest one whose other end has proved nothing.
 */
final class ConnectionLimit {
  private final int max;

  /** Connections whose other end has proved nothing, from the oldest to the newest. */
  private final Set<Connection> strangers = new LinkedHashSet<>();

  private final Set<Connection> clients = new HashSet<>();
  private final Set<Connection> members = new HashSet<>();

  ConnectionLimit(int max) {
    this.max = max;
  }

  /** Adds a new connection. If there are too many, closes another one. */
  void add(Connection connection) {
    strangers.add(connection);
    connection.channel().closeFuture().addListener(closed -> remove(connection));
    if (strangers.size() + clients.size() + members.size() > max) {
      strangers.iterator().next().close("there are more than " + max + " connections");
    }
  }

  boolean hasRoomForClient() {
    return clients.size() < max - max / 4;
  }

  /** Counts a connection as a client's, unless it has been closed. */
  void addClient(Connection connection) {
    if (strangers.remove(connection)) {
      clients.add(connection);
    }
  }

  /** Counts a connection as a member's, unless it has been closed. */
  void addMember(Connection connection) {
    if (strangers.remove(connection)) {
      members.add(connection);
    }
  }

  private void remove(Connection connection) {
    strangers.remove(connection);
    clients.remove(connection);
    members.remove(connection);
  }
}
