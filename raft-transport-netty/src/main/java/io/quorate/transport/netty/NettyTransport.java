// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static java.util.Objects.requireNonNull;

import io.quorate.message.Message;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterView;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.spi.Unreachable;
import io.quorate.text.UserInput;
import io.quorate.transport.netty.cluster.ClusterRegistry;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.handshake.SeedCallers;
import io.quorate.transport.netty.libraries.Libraries;
import io.quorate.transport.netty.peer.PeerAddresses;
import io.quorate.transport.netty.server.RunningTransport;
import io.quorate.transport.netty.settings.AddressChecks;
import io.quorate.transport.netty.settings.NetworkSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Transport} over TCP. It can also serve the requests of clients.
 *
 * <pre>{@code
 * NettyTransport transport = NettyTransport.builder("orders", NodeId.of("a"))
 *     .listen("0.0.0.0:7000")
 *     .tls(Tls.mutual(Path.of("tls/a")))
 *     .peer(NodeId.of("b"), "b.example:7000")
 *     .peer(NodeId.of("c"), "c.example:7000")
 *     .build();
 * }</pre>
 *
 * <p>Guide: {@code docs/operate/deployment.md}.
 *
 * <p>Safe for use by any thread.
 *
 * <h2>Connections</h2>
 *
 * This server opens a connection to each peer and only sends on it. The messages of a peer arrive
 * on the connection that the peer has opened. In a handshake, both ends check the cluster id, the
 * node ids and the protocol version. Every frame has a checksum.
 *
 * <p>All groups of two servers share these connections. In the handshake, the servers prove that
 * they know the cluster secret of one common group. After that, the sender introduces each group
 * before its first message. The receiver drops the messages of groups that it does not have, and of
 * groups that belong to another cluster.
 *
 * <p>If a connection is lost, the transport reconnects at once, then after 50 ms, and then about
 * every 200 ms. It also tries at once if the peer connects to this server. If the peer's machine
 * refuses the connection, the peer's process has ended. The transport reports this, so that the
 * cluster need not wait for a timeout.
 *
 * <p>Snapshot chunks have a second connection to each peer, so that they do not delay other
 * messages. The transport opens it when there is a chunk to send, and keeps it until it is lost.
 *
 * <h2>Servers that are not peers</h2>
 *
 * This server also receives the messages of other servers that belong to the cluster. For example,
 * a server that waits to be added does not know the leader yet. Such a server tells its own address
 * in the handshake ({@link NettyTransportBuilder#advertise}). The transport sends the answers there
 * as long as the server is connected. It uses at most 64 such addresses.
 *
 * <h2>Losses</h2>
 *
 * The transport drops all messages to a peer that is not connected. It drops entries and snapshot
 * chunks while the peer reads too slowly (backpressure).
 *
 * <h2>Security</h2>
 *
 * Without {@link NettyTransportBuilder#tls} nothing is encrypted, so the transport listens only on
 * loopback unless you call {@link NettyTransportBuilder#trustedNetwork}.
 *
 * <h2>Class loaders</h2>
 *
 * After an application has closed its transports, Quorate must not keep its class loader alive.
 * Netty's own flight recorder events would keep the loader of a Netty that is not on the JVM's own
 * class path alive. So Quorate switches them off if it is the first to use that Netty.
 * {@code -Dio.netty.jfr.enabled=true} keeps them.
 */
public final class NettyTransport implements Transport {
  /** Space in a frame for everything except the commands of the entries. */
  private static final long HEADER_BYTES = 256 << 10;

  private final NodeId self;
  private final NetworkSettings settings;
  private final ClusterRegistry clusters;
  private final ReentrantLock lock = new ReentrantLock();

  /** Guarded by the lock. */
  private final PeerAddresses addresses;

  private volatile @Nullable RunningTransport running;

  /** True after the first call of {@link #start} or {@link #close}. */
  private boolean used;

  NettyTransport(NodeId self, Map<NodeId, NodeAddress> peers, NetworkSettings settings) {
    this.self = self;
    this.settings = settings;
    this.addresses = new PeerAddresses(self, peers);
    this.clusters = new ClusterRegistry(self, peers.keySet());
  }

  /**
   * Returns a builder with default settings.
   *
   * @param clusterId name of the cluster. All its servers and clients use the same name, so that
   *     they never connect to another cluster.
   * @param self id of this server
   */
  public static NettyTransportBuilder builder(String clusterId, NodeId self) {
    return new NettyTransportBuilder(clusterId, self);
  }

  /**
   * {@inheritDoc}
   *
   * <p>Always returns 63.75 MiB, because every server must receive what any other server may send.
   */
  @Override
  public long maxEntryBytes() {
    return Frame.MAX_BYTES - HEADER_BYTES;
  }

  @Override
  public String clusterName() {
    return settings.clusterId();
  }

  @Override
  public NodeId self() {
    return self;
  }

  /**
   * Returns the address on which this server listens, with the port that the system has chosen if
   * the port in the settings is 0.
   *
   * @throws IllegalStateException if the transport is not running
   */
  public InetSocketAddress localAddress() {
    return running().address;
  }

  /**
   * Returns the address on which this server listens for clients. It equals {@link #localAddress}
   * unless {@link NettyTransportBuilder#clients} has set another one.
   *
   * @throws IllegalStateException if the transport is not running
   */
  public InetSocketAddress clientAddress() {
    return running().clientAddress;
  }

  private RunningTransport running() {
    RunningTransport current = running;
    if (current == null) {
      throw new IllegalStateException("the transport of " + self + " is not running");
    }
    return current;
  }

  /** Returns the other servers whose addresses are known. */
  public Map<NodeId, NodeAddress> peers() {
    return locked(addresses::peers);
  }

  /**
   * Replaces the addresses that {@link NettyTransportBuilder#peer} has given. The transport ignores
   * the address of this server itself, so that all servers can have the same list.
   *
   * <p>As soon as this server knows the {@linkplain #update members} of all its groups, they are
   * its peers. Then the addresses given here only help to find members.
   */
  public void setPeers(Map<NodeId, NodeAddress> newPeers) {
    locked(() -> {
      linkTo(addresses.give(newPeers));
      return null;
    });
  }

  /**
   * {@inheritDoc}
   *
   * <p>Addresses from {@link NettyTransportBuilder#peer} and {@link #setPeers} take precedence.
   *
   * @throws IllegalArgumentException if an address does not have the form {@code host:port}
   */
  @Override
  public void seeds(Map<NodeId, String> seeds) {
    Map<NodeId, NodeAddress> parsed = new TreeMap<>();
    seeds.forEach((node, address) -> {
      if (!node.equals(self)) {
        parsed.put(node, NodeAddress.of(address));
      }
    });
    locked(() -> {
      parsed.putAll(addresses.given());
      linkTo(addresses.give(parsed));
      return null;
    });
  }

  /**
   * {@inheritDoc}
   *
   * <p>An address has the form {@code host:port}. The transport logs an invalid address and ignores
   * it.
   */
  @Override
  public void update(GroupId group, ClusterView view) {
    lock.lock();
    try {
      boolean isFirst = clusters.isAssumed();
      GroupView former = isFirst ? null : clusters.view(group);
      boolean learnsSecret = clusters.update(group, view);
      linkTo(addresses.replace(
          former == null ? null : former.view().configuration(), view.configuration()));
      RunningTransport current = running;
      if (current != null && isFirst) {
        current.onFirstGroup();
      }
      if (current != null && learnsSecret) {
        current.requireProofs();
      }
      boolean wasEmptySeed = former != null && former.isEmptySeed();
      if (current != null && !wasEmptySeed && new GroupView(group, view, false).isEmptySeed()) {
        current.onEmptySeed(group);
      }
      askSeeds(group);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void checkSeeds(
      GroupId group, ClusterConfiguration seeds, Consumer<@Nullable String> verdicts) {
    locked(() -> {
      clusters.others().check(group, seeds, verdicts);
      askSeeds(group);
      return null;
    });
  }

  /** Begins the questions that the present view of a group needs. Called with the lock. */
  private void askSeeds(GroupId group) {
    GroupView own = clusters.view(group);
    RunningTransport current = running;
    for (NodeId seed : own == null ? List.<NodeId>of() : clusters.others().review(own)) {
      NodeAddress at = addresses.given().get(seed);
      if (current != null && at != null) {
        current.ask(seed, at, group);
      } else {
        clusters.others().onAnswers(group, seed, List.of());
      }
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>Ends the links to servers that are not members of any other group.
   */
  @Override
  public void forget(GroupId group) {
    lock.lock();
    try {
      GroupView former = clusters.isAssumed() ? null : clusters.remove(group);
      if (former != null) {
        linkTo(addresses.replace(former.view().configuration(), null));
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public @Nullable Unreachable whyUnreachable(NodeId server) {
    RunningTransport current = running;
    return current == null
        ? Unreachable.of("the transport is closed")
        : current.reachability.whyUnreachable(server);
  }

  @Override
  public boolean isCutOff(NodeId server) {
    RunningTransport current = running;
    return current != null && current.reachability.isCutOff(server);
  }

  @Override
  public Duration listenTime(GroupId group, Collection<NodeId> seeds, Duration usual) {
    RunningTransport current = running;
    return current == null
        ? SeedCallers.atLeastMinimum(usual)
        : current.callers.listenTime(seeds, usual);
  }

  /**
   * {@inheritDoc}
   *
   * <p>Reports peers that another server reaches and this one does not, and certificates that
   * expire soon.
   */
  @Override
  public List<Finding> findings() {
    RunningTransport current = running;
    if (current == null) {
      return List.of();
    }
    List<Finding> findings = new ArrayList<>(clusters.others().findings());
    findings.addAll(current.findings());
    return List.copyOf(findings);
  }

  @Override
  public int connectedClients() {
    RunningTransport current = running;
    return current == null ? 0 : current.connectedClients();
  }

  @Override
  public String addressForClients() {
    NodeAddress given = settings.clientAddress();
    RunningTransport current = running;
    if (given == null) {
      return "";
    }
    int port = current == null ? given.port() : current.clientAddress.getPort();
    if (port == 0) {
      return ""; // A single node asks before the transport listens.
    }
    boolean isAny = given.host().matches("[0.:]+");
    return isAny ? ":" + port : new NodeAddress(given.host(), port).toString();
  }

  @Override
  public String address() {
    NodeAddress advertised = settings.advertisedAddress();
    return advertised == null ? "" : advertised.toString();
  }

  /**
   * {@inheritDoc}
   *
   * <p>A member needs an address, unless the application has given this server one. Otherwise no
   * member could connect to a new server and tell it the secret of the cluster.
   */
  @Override
  public void checkAddress(NodeId member, String address) {
    if (!address.equals(UserInput.strip(address))) {
      // The configuration stores the address as it is given.
      throw UserInput.mistake(address, "has white space around it: remove that");
    } else if (!address.isEmpty()) {
      AddressChecks.reachable(NodeAddress.of(address));
    } else if (!locked(addresses::given).containsKey(member)) {
      throw new IllegalArgumentException("nobody can connect to " + member
          + " without its address: add it with addVoter or addLearner(node, \"host:port\")");
    }
  }

  /** Passes the present addresses of these servers to the links. Called with the lock. */
  private void linkTo(Set<NodeId> changed) {
    RunningTransport current = running;
    if (current != null && !changed.isEmpty()) {
      Map<NodeId, List<NodeAddress>> present = new TreeMap<>();
      changed.forEach(node -> present.put(node, addresses.of(node)));
      present.forEach((node, at) -> current.reachability.setPeer(node, !at.isEmpty()));
      current.outgoing.linkTo(present, addresses.given());
    }
  }

  private <T> T locked(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void start(Receiver receiver) throws IOException {
    requireNonNull(receiver, "receiver");
    lock.lock();
    try {
      if (used) {
        throw new IllegalStateException(
            "the transport of " + self + " has been started or closed before");
      }
      checkSettings();
      used = true;
      running = Libraries.PRESENT.start(
          settings.usesTls(), () -> new RunningTransport(self, settings, clusters, receiver));
      linkTo(addresses.peers().keySet());
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void checkSettings() throws IOException {
    AddressChecks.requireProtected(settings);
  }

  @Override
  public boolean isOnTrustedNetwork() {
    return settings.trustedNetwork() && !settings.usesTls();
  }

  /**
   * Sends each message to the server that it names, in this order. Does nothing if the transport is
   * not running.
   *
   * @throws IllegalArgumentException if a message is not from this server, or if it is an
   *     {@link InstallSnapshot}, which must be sent in chunks. Then no message is sent.
   */
  @Override
  public void send(List<Message> messages) {
    for (Message message : messages) {
      if (!message.from().equals(self)) {
        throw new IllegalArgumentException(self + " cannot send a message from " + message.from());
      }
      if (message instanceof InstallSnapshot) {
        throw new IllegalArgumentException(message + " must be sent in chunks");
      }
    }
    RunningTransport current = running;
    if (current != null) {
      current.outgoing.send(messages);
    }
  }

  @Override
  public void close() {
    RunningTransport current;
    lock.lock();
    try {
      used = true;
      current = running;
      running = null;
    } finally {
      lock.unlock();
    }
    if (current != null) {
      current.close();
    }
  }

  @Override
  public String toString() {
    return "transport of " + self + " on " + settings.listenAddress();
  }
}
