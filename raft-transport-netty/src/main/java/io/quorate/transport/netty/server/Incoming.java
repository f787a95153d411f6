// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.PipelineBuilder;
import io.quorate.transport.netty.handshake.HandshakeAcceptor;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.peer.MessageReader;
import io.quorate.transport.netty.peer.Outgoing;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.server.RequestServer.Pending;
import io.quorate.transport.netty.threads.EventLoopQueue;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.tls.PeerCertificate;
import io.quorate.transport.netty.tls.TlsLayer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The connections that others have opened to this server. Confined to the event loop. */
final class Incoming implements HandshakeAcceptor.Reception {
  private static final SafeLogger LOG = SafeLogger.of(Incoming.class);

  private final LocalEnd local;
  private final NetworkThread network;
  private final Outgoing outgoing;
  private final TlsLayer tls;
  private final CertificateMonitor certificates;
  private final ConnectionLimit limit;
  private final ClientMemory clientMemory = new ClientMemory();
  private final AddressSubscribers subscribers = new AddressSubscribers();
  private final OperatorLog.Lines operatorLines = new OperatorLog.Lines();
  private final EventLoopQueue<Pending> answers;
  private final List<RequestServer> toFlush = new ArrayList<>();

  /**
   * The newest connection for each server and lane. The system may not know that older ones are
   * dead.
   */
  private final Map<LaneKey, Connection> nodes = new HashMap<>();

  private record LaneKey(NodeId node, Lane lane) {}

  /** Connections of servers that have proved nothing, because their cluster had no secret yet. */
  private final Map<Connection, HandshakeAcceptor.CallingNode> unproved = new HashMap<>();

  /**
   * Creates an object without connections.
   *
   * @param outgoing links for the answers to servers that have connected
   */
  Incoming(
      LocalEnd local,
      NetworkThread network,
      Outgoing outgoing,
      TlsLayer tls,
      CertificateMonitor certificates) {
    this.local = local;
    this.network = network;
    this.outgoing = outgoing;
    this.tls = tls;
    this.certificates = certificates;
    this.limit = new ConnectionLimit(local.settings().maxConnections());
    this.answers = new EventLoopQueue<>(network.loop(), this::write, this::flush, answer -> {});
  }

  /** Returns the handler for new connections to an address at which these lanes are served. */
  ChannelHandler serving(Set<Lane> lanes) {
    return new PipelineBuilder() {
      @Override
      protected void initChannel(Channel channel) {
        accept(channel, lanes);
      }
    };
  }

  private void accept(Channel channel, Set<Lane> lanes) {
    network.closeAtShutdown(channel);
    Connection connection = new Connection(channel);
    limit.add(connection);
    tls.accept(
        connection, refusal -> local.events().refusedCaller(connection.remoteHost(), refusal));
    channel.pipeline().addLast(new HandshakeAcceptor(connection, local, this, lanes));
    channel
        .closeFuture()
        .addListener(closed ->
            LOG.debug("{}: {} is closed: {}", local.self(), connection, connection.whyClosed()));
  }

  @Override
  public boolean admitClient(Connection connection, boolean isOperator) {
    return limit.admitClient(connection, isOperator, System.nanoTime());
  }

  /** Returns a finding if this server refuses clients, or null. May be called by any thread. */
  @Nullable
  Finding findRefusedClients() {
    return limit.finding(local.self(), System.nanoTime());
  }

  /** Any thread may call this method. */
  int connectedClients() {
    return limit.connectedClients();
  }

  /** Closes the connections of servers that have proved nothing, but can do so now. */
  void requireProofs() {
    Map.copyOf(unproved).forEach((connection, caller) -> {
      if (local.clusters().mustReplace(caller.id(), caller.own())) {
        connection.close("the cluster has a secret now");
      }
    });
  }

  /** Asks the connected servers about a group that has started as a seed without data. */
  void onEmptySeed(GroupId group) {
    for (Connection connection : List.copyOf(nodes.values())) {
      MessageReader reader = connection.channel().pipeline().get(MessageReader.class);
      if (reader != null) {
        reader.onEmptySeed(group);
      }
    }
  }

  @Override
  public void nodeConnected(
      Connection connection, HandshakeAcceptor.CallingNode caller, boolean handsOver) {
    if (!connection.channel().isOpen()) {
      // The welcome could not be sent. The end of the connection would be noted before its start.
      return;
    }
    NodeId node = caller.id();
    Lane lane = caller.lane();
    LaneKey key = new LaneKey(node, lane);
    Connection older = nodes.get(key);
    if (!caller.proved() && older != null && !older.isClosed() && !unproved.containsKey(older)) {
      // A stranger can claim any name while a new group has no secret.
      connection.close("another connection of " + node + " has a proof");
      return;
    }
    if (caller.proved()) {
      limit.addMember(connection);
    } else {
      unproved.put(connection, caller);
    }
    nodes.put(key, connection);
    if (older != null && handsOver) {
      ConnectionHandover.begin(older, connection);
    } else if (older != null) {
      older.close(ConnectionHandover.REPLACED);
    }
    connection.channel().closeFuture().addListener(closed -> {
      unproved.remove(connection);
      if (caller.proved() && connection.hasStalled() && nodes.get(key) == connection) {
        local.events().callerStalled(node, connection.whyClosed());
      }
      if (nodes.remove(key, connection) && lane == Lane.LANE_CONSENSUS) {
        local.events().reachability().callerGone(node);
        outgoing.nodeDisconnected(node);
      }
    });
    MessageReader reader = new MessageReader(connection, caller, local);
    connection.channel().pipeline().addLast(reader);
    certificates.onServer(connection, node);
    if (lane == Lane.LANE_CONSENSUS) {
      local.clusters().emptySeeds().forEach(own -> reader.onEmptySeed(own.group()));
      noteIfPlain(connection, node.value());
      if (caller.proved()) {
        subscribers.onPeer(node, connection, caller.address());
      }
      local.events().forgetProblems(node);
      local.events().reachability().callerConnected(node);
      outgoing.nodeConnected(node, caller.address(), caller.own().group(), caller.proved());
    }
  }

  @Override
  public void clientConnected(Connection connection) {
    OperatorLog log = new OperatorLog(
        local.self(),
        PeerCertificate.roleOf(connection),
        PeerCertificate.describe(connection),
        operatorLines);
    connection
        .channel()
        .pipeline()
        .addLast(new RequestServer(
            connection, local.receiver(), answers, clientMemory, log, subscribers));
    certificates.onClient(connection);
    noteIfPlain(connection, connection.remoteHost());
  }

  private void noteIfPlain(Connection connection, String remote) {
    if (tls.allowsPlain() && PeerCertificate.isMissing(connection)) {
      local.events().connectedPlain(remote);
    }
  }

  private void write(Pending answer) {
    if (answer.server.write(answer)) {
      toFlush.add(answer.server);
    }
  }

  private void flush() {
    toFlush.forEach(RequestServer::flush);
    toFlush.clear();
  }
}
