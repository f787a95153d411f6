// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.settings.AddressChecks;
import io.quorate.transport.netty.settings.NameResolver;
import io.quorate.transport.netty.settings.NetworkSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Builds a {@link NettyTransport}. Not safe for use by several threads. */
public final class NettyTransportBuilder {
  private final NodeId self;
  private final Map<NodeId, NodeAddress> peers = new TreeMap<>();
  private final NetworkSettings.Builder settings;

  NettyTransportBuilder(String clusterId, NodeId self) {
    this.settings = new NetworkSettings.Builder(clusterId);
    this.self = self;
  }

  /** Sets the address to listen on, as {@code host:port}; see {@link #listen(NodeAddress)}. */
  public NettyTransportBuilder listen(String address) {
    Objects.requireNonNull(
        address, "the address to listen on is null: is this server's id among the seeds?");
    return listen(NodeAddress.of(address));
  }

  /**
   * Sets the address to listen on. The default is any free port of 127.0.0.1, which other machines
   * cannot reach. The host 0.0.0.0 stands for all addresses of this machine. An address beyond
   * loopback needs {@link #tls} or {@link #trustedNetwork}.
   */
  public NettyTransportBuilder listen(NodeAddress address) {
    settings.listenAddress = address;
    return this;
  }

  /**
   * Sets a separate address to listen on for clients, as {@code host:port}. The address of
   * {@link #listen(NodeAddress)} then serves servers only, so that a firewall can keep everybody
   * else away from it. By default, one address serves both.
   */
  public NettyTransportBuilder clients(String address) {
    settings.clientAddress = NodeAddress.of(address);
    return this;
  }

  /**
   * Sets the address at which other servers reach this one, as {@code host:port}. The default is
   * the address to listen on. If this server listens on all addresses, the default is the one that
   * it connects from.
   *
   * <p>This server tells the address to each server that it connects to. So it can have another
   * address at each start, and the others reach it nevertheless. If you call this method, the
   * server also writes the address into the cluster's configuration, in place of its earlier one.
   */
  public NettyTransportBuilder advertise(String address) {
    settings.advertisedAddress = AddressChecks.reachable(NodeAddress.of(address));
    return this;
  }

  /** Adds another server, at {@code host:port}; see {@link #peer(NodeId, NodeAddress)}. */
  public NettyTransportBuilder peer(NodeId node, String address) {
    return peer(node, NodeAddress.of(address));
  }

  /**
   * Adds another server. There are none by default. The transport ignores the address of this
   * server itself, so that all servers can have the same list.
   *
   * <p>If the cluster's configuration names an address for the server, the transport tries that one
   * first.
   */
  public NettyTransportBuilder peer(NodeId node, NodeAddress address) {
    peers.put(node, AddressChecks.reachable(address));
    return this;
  }

  /** Adds other servers; see {@link #peer(NodeId, NodeAddress)}. */
  public NettyTransportBuilder peers(Map<NodeId, NodeAddress> nodes) {
    nodes.forEach(this::peer);
    return this;
  }

  /**
   * Sets the largest number of connections that others may open to this server. The default is
   * 1,000. Set less if the process may open fewer than about 1,500 files, because the log needs
   * some of them. Clients get three quarters of the connections, and members always get one.
   * Operators have eight further ones; see {@link RaftClient.Builder#operator}.
   */
  public NettyTransportBuilder maxConnections(int max) {
    if (max < 10) {
      throw new IllegalArgumentException(max + " connections are less than 10");
    }
    settings.maxConnections = max;
    return this;
  }

  /**
   * Sets the low and high water marks of each connection to a peer. If {@code high} bytes wait, the
   * transport drops entries and snapshot chunks until less than {@code low} bytes wait. By default,
   * {@code low} is 2 MiB and {@code high} is 8 MiB. {@code high} should exceed
   * {@link io.quorate.RaftConfig#maxInflightBytes}, so that nothing is dropped while a follower
   * keeps up.
   *
   * <p>One message always fits, however large it is. Messages without entries, such as heartbeats,
   * votes and answers, have their own limit of 4 MiB. The same number of bytes may also wait for
   * the network thread.
   */
  public NettyTransportBuilder outgoingBytes(int low, int high) {
    if (low < 0 || high < low) {
      throw new IllegalArgumentException(
          "outgoingBytes needs 0 <= low <= high, but low is " + low + " and high is " + high);
    }
    settings.lowOutgoingBytes = low;
    settings.highOutgoingBytes = high;
    return this;
  }

  /**
   * Sets the longest time for opening a connection. The handshake may then take the same time
   * again, or up to five times as much if it waits for the TLS threads. The default is 2 s.
   */
  public NettyTransportBuilder handshakeTimeout(Duration timeout) {
    settings.handshakeTimeout = NetworkSettings.positive("handshakeTimeout", timeout);
    return this;
  }

  /**
   * Sets the idle timeout: the time without incoming data after which a connection is closed and
   * reopened. The default is 4 s between servers and 10 s for clients, and this method sets both.
   * Each end regularly sends a keep-alive, so that only a broken connection is silent. Below 8 s,
   * idle clients send one every second.
   */
  public NettyTransportBuilder deadAfter(Duration silence) {
    settings.deadAfter = NetworkSettings.positive("deadAfter", silence);
    settings.clientDeadAfter = silence;
    return this;
  }

  /** Sets the listener for events of the connections. There is none by default. */
  public NettyTransportBuilder listener(TransportListener listener) {
    settings.listener = listener;
    return this;
  }

  /** Protects all connections with mutual TLS (mTLS), also those of clients. */
  public NettyTransportBuilder tls(Tls certificates) {
    settings.tls = Objects.requireNonNull(certificates, "certificates").files();
    return this;
  }

  /**
   * Lets the transport listen beyond loopback without {@link #tls}, with which this method has no
   * effect. Anybody who reaches the port can then act as any client and, under the conditions in
   * {@code docs/operate/security.md}, as a server. If a group serves clients, they may also
   * administer it, unless {@code openAdministration} is false.
   */
  public NettyTransportBuilder trustedNetwork() {
    settings.trustedNetwork = true;
    return this;
  }

  /** Sets the resolver of host names. The default is that of the system. Only for tests. */
  NettyTransportBuilder nameResolver(NameResolver resolver) {
    settings.nameResolver = resolver;
    return this;
  }

  /** Returns the present settings. */
  NetworkSettings settings() {
    return settings.build();
  }

  /** Returns a transport with these settings. {@link NettyTransport#start} starts it. */
  public NettyTransport build() {
    return new NettyTransport(self, Map.copyOf(peers), settings());
  }
}
