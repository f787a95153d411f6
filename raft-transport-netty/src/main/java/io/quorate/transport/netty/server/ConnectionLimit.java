// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import io.quorate.transport.netty.connection.Connection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of connections that others open to this server, so that file descriptors remain
 * for the log. Confined to the event loop, except for {@link #finding} and
 * {@link #connectedClients}.
 *
 * <p>Strangers must not lock out members. So clients get three quarters of the connections. If all
 * connections are in use, a new one replaces the oldest one whose other end has proved nothing.
 *
 * <p>Clients must not lock out operators, who would find the cause. So operators have some further
 * connections, which are taken neither from the clients nor from the members.
 */
final class ConnectionLimit {
  /** Number of connections beyond the limit that only operators may use. */
  static final int RESERVED_FOR_OPERATORS = 8;

  private static final long FINDING_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final int max;

  /** Connections whose other end has proved nothing, from the oldest to the newest. */
  private final SequencedSet<Connection> strangers = new LinkedHashSet<>();

  private final Set<Connection> clients = new HashSet<>();
  private final Set<Connection> members = new HashSet<>();
  private final Set<Connection> reserved = new HashSet<>();

  /** Time at which a client was last refused, or null. */
  private volatile @Nullable Long refusedAt;

  private volatile int connectedClients;

  ConnectionLimit(int max) {
    this.max = max;
  }

  /** Adds a new connection. If there are too many, closes another one. */
  void add(Connection connection) {
    strangers.add(connection);
    connection.channel().closeFuture().addListener(closed -> remove(connection));
    // A handshake may be an operator's, so it may use a free reserved connection. The newest one
    // always goes on, because it may also be a member's.
    int protectedHandshakes = Math.max(1, RESERVED_FOR_OPERATORS - reserved.size());
    if (strangers.size() > protectedHandshakes
        && strangers.size() + clients.size() + members.size() > max) {
      strangers.getFirst().close("there are more than " + max + " connections");
    }
  }

  private int maxClients() {
    return max - max / 4;
  }

  /** Counts a connection as a client's, unless it has been closed. Returns false without room. */
  boolean admitClient(Connection connection, boolean isOperator, long now) {
    boolean isFull = clients.size() >= maxClients();
    if (isFull && !(isOperator && reserved.size() < RESERVED_FOR_OPERATORS)) {
      refusedAt = now;
      return false;
    }
    if (strangers.remove(connection)) {
      (isFull ? reserved : clients).add(connection);
      countClients();
    }
    return true;
  }

  int connectedClients() {
    return connectedClients;
  }

  private void countClients() {
    connectedClients = clients.size() + reserved.size();
  }

  /** Returns a finding if a client was refused in the last minute, or null. */
  @Nullable
  Finding finding(NodeId self, long now) {
    Long last = refusedAt;
    if (last == null || now - last > FINDING_NANOS) {
      return null;
    }
    return new Finding(
        FindingKind.TOO_MANY_CLIENTS.id(),
        self,
        self + " refuses clients, because they have used all their " + maxClients()
            + " connections.",
        "Raise maxConnections of the transport, which is " + max
            + ", or share one RaftClient in each process.");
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
    reserved.remove(connection);
    countClients();
  }
}
