// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.events;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.Printable;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.proto.Pong;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Notices that this server cannot reach another one that runs. For that, servers tell each other in
 * their pongs which servers they reach. If no other server reaches it either, it has probably
 * stopped, and the leader reports that. Safe for use by any thread.
 */
public final class Reachability {
  /** Largest number of servers in a pong. */
  private static final int MAX_SERVERS = 1_000;

  /** Failure to reach a server, with the newest reason. */
  private record Outage(long since, Unreachable why) {}

  /**
   * The last connection to a peer has ended after a long silence.
   *
   * @param isRepeated whether the one before it did too. The peer has accepted one in between.
   */
  private record Stall(long at, boolean isRepeated) {}

  private final NodeId self;
  private final long deadAfterNanos;
  private final LongSupplier clock;

  /** Servers to which this one should be connected. Strangers can claim any other name. */
  private final Set<NodeId> peers = ConcurrentHashMap.newKeySet();

  /** Peers that this server does not reach. */
  private final Map<NodeId, Outage> outages = new ConcurrentHashMap<>();

  private final Map<NodeId, Stall> stalls = new ConcurrentHashMap<>();

  /** Servers to which this one is connected, with the addresses in use. */
  private final Map<NodeId, NodeAddress> reached = new ConcurrentHashMap<>();

  /** Servers that are connected to this one. */
  private final Set<NodeId> callers = ConcurrentHashMap.newKeySet();

  /**
   * For each server to which this one is connected, the servers that it reaches, and since when.
   */
  private final Map<NodeId, Map<NodeId, Long>> reachedByOthers = new ConcurrentHashMap<>();

  private final LoopbackMonitor loopback;

  private volatile Pong pong;

  /**
   * Creates the state of a server without connections.
   *
   * @param deadAfter time after which servers notice that a connection is dead. Not all of them
   *     notice it at the same moment.
   */
  public Reachability(NodeId self, Duration deadAfter) {
    this(self, deadAfter, System::nanoTime);
  }

  Reachability(NodeId self, Duration deadAfter, LongSupplier clock) {
    this.clock = clock;
    this.self = self;
    this.loopback = new LoopbackMonitor(self);
    this.deadAfterNanos = deadAfter.toNanos();
    this.pong = Pong.newBuilder().addReached(self.value()).build();
  }

  /** Notes whether this server should be connected to another one. */
  public void setPeer(NodeId server, boolean isPeer) {
    if (isPeer) {
      peers.add(server);
    } else {
      peers.remove(server);
      loopback.forget(server);
      stalls.remove(server);
      outages.remove(server);
    }
  }

  public LoopbackMonitor loopback() {
    return loopback;
  }

  /** Notes the IP addresses of another server. */
  public void resolved(NodeId server, List<InetAddress> hosts) {
    if (peers.contains(server)) {
      loopback.resolved(server, hosts);
    }
  }

  /** Returns the peers to which this server is connected, with the addresses in use. */
  public Map<NodeId, NodeAddress> connectedPeers() {
    Map<NodeId, NodeAddress> connected = new HashMap<>(reached);
    connected.keySet().retainAll(peers);
    return connected;
  }

  void connected(NodeId server, NodeAddress address) {
    outages.remove(server);
    reached.put(server, address);
    updatePong();
  }

  void disconnected(NodeId server, String why) {
    reached.remove(server);
    reachedByOthers.remove(server);
    updatePong();
    noteOutage(server, Unreachable.of(why));
  }

  void lost(NodeId server, boolean hasStalled) {
    if (hasStalled && peers.contains(server)) {
      stalls.put(server, new Stall(clock.getAsLong(), recentStall(server) != null));
    } else {
      stalls.remove(server);
    }
  }

  private @Nullable Stall recentStall(NodeId server) {
    Stall stall = stalls.get(server);
    return stall != null && (clock.getAsLong() - stall.at) / 3 < deadAfterNanos ? stall : null;
  }

  void cannotConnect(NodeId server, NodeAddress address, DialFailure why) {
    stalls.remove(server);
    noteOutage(server, why.describe(address));
  }

  private void noteOutage(NodeId server, Unreachable why) {
    if (peers.contains(server)) {
      outages.merge(
          server,
          new Outage(clock.getAsLong(), new Unreachable(why.cause(), Printable.of(why.text()))),
          (former, next) -> new Outage(former.since, next.why));
    }
  }

  public void callerConnected(NodeId server) {
    callers.add(server);
    loopback.called(server);
  }

  public void callerGone(NodeId server) {
    callers.remove(server);
  }

  private void updatePong() {
    // With its own name, the pong is never empty. An empty one would say nothing (KeepAlive).
    Pong.Builder builder = Pong.newBuilder().addReached(self.value());
    reached.keySet().stream()
        .sorted()
        .limit(MAX_SERVERS)
        .forEach(node -> builder.addReached(node.value()));
    pong = builder.build();
  }

  /** Returns the answer to the pings of other servers. */
  public Pong pong() {
    return pong;
  }

  /**
   * Notes which servers another one reaches.
   *
   * @throws ProtocolException if the pong contains an invalid name
   */
  public void told(NodeId server, Pong answer) throws ProtocolException {
    Set<NodeId> told = new HashSet<>();
    try {
      answer.getReachedList().stream().limit(MAX_SERVERS).map(NodeId::of).forEach(told::add);
    } catch (IllegalArgumentException e) {
      throw new ProtocolException("a pong with an invalid node id", e);
    }
    told.remove(server);
    if (reached.containsKey(server)) {
      Map<NodeId, Long> before = reachedByOthers.getOrDefault(server, Map.of());
      Map<NodeId, Long> since = new HashMap<>();
      long now = clock.getAsLong();
      told.forEach(each -> since.put(each, before.getOrDefault(each, now)));
      reachedByOthers.put(server, since);
    }
  }

  /** Returns why this server does not reach another one, or null. */
  @Nullable
  public Unreachable whyUnreachable(NodeId server) {
    Stall stall = recentStall(server);
    if (stall != null && stall.isRepeated && callers.contains(server)) {
      return new Unreachable(
          Cause.BROKEN_LINK,
          server + " runs, but each connection to it stalls, as with a wrong MTU");
    }
    Outage outage = outages.get(server);
    return outage == null ? null : outage.why;
  }

  /**
   * Returns whether a third server reaches a peer, although the connection between this server and
   * the peer is missing in at least one direction.
   */
  public boolean isCutOff(NodeId peer) {
    return (outages.containsKey(peer) || !callers.contains(peer)) && witnessOf(peer, 0) != null;
  }

  /**
   * Returns a finding for each peer that runs, although this server cannot reach it, and that of
   * the {@link LoopbackMonitor}.
   */
  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>(loopback.findings());
    for (NodeId peer : peers) {
      Outage outage = outages.get(peer);
      // After a restart of the peer, another server may connect a moment before this one.
      NodeId witness = witnessOf(peer, deadAfterNanos);
      // If neither server reaches the other one, the one with the first name reports it.
      boolean isReporter = callers.contains(peer) || self.compareTo(peer) < 0;
      if (outage != null
          && witness != null
          && isReporter
          && clock.getAsLong() - outage.since >= deadAfterNanos) {
        findings.add(new Finding(
            Transport.UNREACHABLE,
            peer,
            self + " cannot connect to " + peer + ", although " + witness + " can: " + outage.why
                + ".",
            advice(peer, outage)));
      }
    }
    return findings;
  }

  private String advice(NodeId peer, Outage outage) {
    return switch (outage.why.cause()) {
      case CERTIFICATE ->
        "The network works. Check the certificates and the trusted authorities of " + self + " and "
            + peer + ", and the address of " + peer + ".";
      case WRONG_SERVER, REFUSED ->
        "The network works, but the handshake is refused. Wait if " + peer + " is starting."
            + " Otherwise repair the named cause, and check the address of " + peer + ".";
      default ->
        "Check the network and the firewall between " + self + " and " + peer
            + ", and the address of " + peer + ".";
    };
  }

  /** Returns a server that has reached a peer for at least this time, or null. */
  private @Nullable NodeId witnessOf(NodeId peer, long nanos) {
    return reachedByOthers.entrySet().stream()
        .filter(other -> {
          Long since = other.getValue().get(peer);
          return since != null && clock.getAsLong() - since >= nanos;
        })
        .map(Map.Entry::getKey)
        .min(NodeId::compareTo)
        .orElse(null);
  }
}
