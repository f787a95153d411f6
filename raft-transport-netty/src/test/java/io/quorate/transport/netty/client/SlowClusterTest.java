// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.client.ScriptedServers.Mode;
import io.quorate.transport.netty.link.ClientLink;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The connections of a client whose rare requests are all late, like renewals on slow disks. */
class SlowClusterTest {
  /** Longer than a client keeps an unused connection after a single fault. */
  private static final Duration PAUSE = Duration.ofMillis(4200);

  @Test
  @Tag("thorough")
  void slowDisksCauseNoChurnAndLeaveNoTrace() throws Exception {
    try (CounterCluster cluster = new CounterCluster()) {
      cluster.start();
      try (ProxiedClient caller = clientOfTheLeaderAlone(cluster)) {
        List<TcpProxy> others = caller.proxies.subList(1, 3);
        int before = connections(caller);
        cluster.storages.values().forEach(storage -> storage.delayWrites(600));
        for (int i = 0; i < 5; i++) {
          caller.client.propose(1L).join();
          Thread.sleep(PAUSE.toMillis());
        }
        assertThat(connections(caller) - before).isBetween(others.size(), 2 * others.size());

        cluster.storages.values().forEach(storage -> storage.delayWrites(0));
        Await.until(() -> others.stream().noneMatch(TcpProxy::isConnected));
        try (ProxiedClient fresh = new ProxiedClient(cluster)) {
          assertThat(bytesOfACommand(caller)).isLessThanOrEqualTo(bytesOfACommand(fresh));
        }
      }
    }
  }

  /**
   * Returns a client that has never asked another server. One whose first command was late, as in a
   * cold JVM, remembers that and keeps its next connection from the start.
   */
  private static ProxiedClient clientOfTheLeaderAlone(CounterCluster cluster) throws IOException {
    for (int attempt = 0; attempt < 20; attempt++) {
      ProxiedClient caller = new ProxiedClient(cluster);
      caller.client.propose(1L).join();
      if (connections(caller) == 1) {
        return caller;
      }
      caller.close();
    }
    throw new AssertionError("each new client connected more than once for its first command");
  }

  private static int connections(ProxiedClient caller) {
    return caller.proxies.stream().mapToInt(TcpProxy::connections).sum();
  }

  /** Returns the median, because a pause of the machine rightly causes further requests. */
  private static long bytesOfACommand(ProxiedClient caller) {
    long[] sizes = new long[21];
    for (int i = 0; i < sizes.length; i++) {
      long before = caller.proxies.stream().mapToLong(TcpProxy::bytesToTargets).sum();
      caller.client.propose(1L).join();
      sizes[i] = caller.proxies.stream().mapToLong(TcpProxy::bytesToTargets).sum() - before;
    }
    Arrays.sort(sizes);
    return sizes[sizes.length / 2];
  }

  @Test
  void theConnectionsOutlastThePausesBetweenLateRequestsAndThenEnd() throws IOException {
    Duration pause = Duration.ofSeconds(15);
    try (ScriptedServers servers = new ScriptedServers();
        UntimedClient client = new UntimedClient(servers.addresses().subList(0, 2))) {
      NodeAddress other = servers.addresses().get(1);
      servers.a.mode = Mode.SLOW;
      var late = client.propose("x");
      Await.until(() -> !servers.a.held.isEmpty());
      // A cold handshake causes rounds too, and one of their questions may be on its way.
      int earlier = servers.b.statusRequests.get() + 1;
      Await.until(() -> servers.b.statusRequests.get() > earlier);
      // After this round, no further one is due in real time.
      client.sweepAfter(pause);
      Await.until(() -> client.ask(known -> known.link(other).isIdle()));

      assertThat(isConnectedAfter(pause.multipliedBy(2), client, other)).isTrue();
      servers.a.answerHeld();
      late.join();
      Await.until(() -> !isConnectedAfter(pause.multipliedBy(5), client, other));
    }
  }

  private static boolean isConnectedAfter(Duration time, UntimedClient client, NodeAddress server) {
    ClientLink link = client.ask(known -> {
      known.disconnectUnused(0, System.nanoTime() + time.toNanos());
      return known.link(server);
    });
    return client.ask(known -> link.isConnected());
  }
}
