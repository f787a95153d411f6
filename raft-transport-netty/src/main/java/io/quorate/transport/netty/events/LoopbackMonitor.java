// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.events;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.NodeAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Notices that this server listens on a loopback address, although a peer is elsewhere. This
 * happens without {@code listen}, and where {@code /etc/hosts} gives the machine's own name the
 * address 127.0.1.1, as on Debian. Safe for use by any thread.
 */
public final class LoopbackMonitor {
  /** Has the name of the public class, because users configure it. */
  private static final SafeLogger LOG = SafeLogger.of("io.quorate.transport.netty.NettyTransport");

  private record Distant(NodeId peer, Finding finding) {}

  private final NodeId self;

  /** The loopback address on which this server listens, unless others need not reach it there. */
  private volatile @Nullable InetSocketAddress loopback;

  private volatile @Nullable Distant distant;

  /** The port at which others look for this server. */
  private volatile int port;

  /** For each peer with known IP addresses, whether it is on another machine. */
  private final Map<NodeId, Boolean> isDistant = new ConcurrentHashMap<>();

  /** The servers that have called before their addresses were known. */
  private final Set<NodeId> earlyCallers = ConcurrentHashMap.newKeySet();

  LoopbackMonitor(NodeId self) {
    this.self = self;
  }

  /**
   * Logs the address that this server has bound.
   *
   * @param advertised address that the server tells others. It may be a proxy, but only the call of
   *     a distant peer proves that.
   */
  public void listensOn(InetSocketAddress bound, @Nullable NodeAddress advertised) {
    LOG.info("{}: listening on {}", self, textOf(bound));
    port = advertised == null ? bound.getPort() : advertised.port();
    loopback = bound.getAddress().isLoopbackAddress() ? bound : null;
  }

  /** Notes the IP addresses of a peer. Called on the network thread. */
  void resolved(NodeId peer, List<InetAddress> hosts) {
    InetSocketAddress bound = loopback;
    if (bound == null) {
      return;
    }
    if (hosts.stream().anyMatch(host -> host.isLoopbackAddress() || host.isAnyLocalAddress())) {
      forget(peer);
      isDistant.put(peer, false);
      return;
    }
    isDistant.put(peer, true);
    if (earlyCallers.remove(peer)) {
      called(peer);
    } else if (distant == null) {
      Finding finding = new Finding(
          FindingKind.LOOPBACK.id(),
          self,
          self + " listens only on the loopback address " + textOf(bound)
              + ", which other machines cannot reach, but " + peer + " is at "
              + hosts.get(0).getHostAddress() + ".",
          "Listen on 0.0.0.0:" + port + ", or correct the host name in /etc/hosts. Behind a proxy,"
              + " this finding ends when a server on another machine connects.");
      distant = new Distant(peer, finding);
      LOG.warn("{}", finding);
    }
  }

  /** Notes that a server has connected to this one. If it is distant, a proxy leads here. */
  void called(NodeId peer) {
    if (loopback == null) {
      return;
    }
    Boolean isElsewhere = isDistant.get(peer);
    if (isElsewhere == null) {
      earlyCallers.add(peer);
    } else if (isElsewhere) {
      loopback = null;
      distant = null;
    }
  }

  /** Forgets a peer, and ends the finding if it is about that peer. */
  void forget(NodeId peer) {
    isDistant.remove(peer);
    earlyCallers.remove(peer);
    Distant known = distant;
    if (known != null && known.peer.equals(peer)) {
      distant = null;
    }
  }

  List<Finding> findings() {
    Distant known = distant;
    return known == null ? List.of() : List.of(known.finding);
  }

  private static NodeAddress textOf(InetSocketAddress address) {
    return new NodeAddress(address.getAddress().getHostAddress(), address.getPort());
  }
}
