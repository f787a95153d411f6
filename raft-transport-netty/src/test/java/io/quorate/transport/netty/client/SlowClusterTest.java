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
      try (ProxiedClient caller = new ProxiedClient(cluster)) {
        List<TcpProxy> others = caller.proxies.subList(1, 3);
        // A client leaves a server whose first answer is slow, as in a cold JVM.
        Await.until(() -> {
          caller.client.propose(1L).join();
          return others.stream().noneMatch(TcpProxy::isConnected);
        });
        int before = connections(caller);
        cluster.storages.values().forEach(storage -> storage.delayWrites(600));
        for (int i = 0; i < 5; i++) {
          caller.client.propose(1L).join();
          Thread.sleep(PAUSE.toMillis());
        }
        // The client asks one other server. After a slow start, it keeps even the first connection.
        assertThat(connections(caller) - before).isBetween(1, 2 * others.size());

        cluster.storages.values().forEach(storage -> storage.delayWrites(0));
        Await.until(() -> others.stream().noneMatch(TcpProxy::isConnected));
        try (ProxiedClient fresh = new ProxiedClient(cluster)) {
          assertThat(bytesOfACommand(caller)).isLessThanOrEqualTo(bytesOfACommand(fresh));
        }
      }
    }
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
