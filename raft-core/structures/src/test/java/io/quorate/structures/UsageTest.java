// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.RaftServer;
import io.quorate.RaftUsage.Limit;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The use of the limits, as a server reports it. */
@Timeout(120)
@Tag("slow")
class UsageTest {
  private static final NodeId ID = NodeId.of("n1");

  private NettyTransport transport;

  @TempDir
  private Path data;

  @Test
  void theUseFollowsTheStateAndMeetsTheLimitAtTheRefusal() throws Exception {
    try (RaftServer server = startServer();
        Structures structures = start(Structures.builder().maxWaiters(20), server, 1)) {
      LeasedLock lock = structures.leasedLock("long").withAutoRenewal();
      LockHandle held = lock.acquire();
      LockHandle other = structures.leasedLock("short").withAutoRenewal().acquire();
      var waiterOfOther = structures.leasedLock("short").acquireAsync();
      var waiters = Stream.generate(lock::acquireAsync).limit(20).toList();
      structures.counter("c").set(5);
      structures.map("m").set("k", "value");
      Await.until(() -> lock.getHolder().orElseThrow().waiters() == 20);
      Await.until(() -> structures.leasedLock("short").getHolder().orElseThrow().waiters() == 1);

      assertThatThrownBy(lock::acquire).isInstanceOf(LimitExceededException.class);
      assertThat(server.usage().heldLocks()).isEqualTo(2);
      assertThat(server.usage().limits())
          .isEqualTo(Map.of(
              "maxLockRequests", new Limit(23, 100_000),
              "maxWaiters", new Limit(20, 20),
              "maxCounters", new Limit(1, 100_000),
              "maxMapEntries", new Limit(1, 250_000),
              "maxMapBytes", new Limit(307, 128 << 20)));

      waiters.forEach(waiter -> waiter.cancel(false));
      Await.until(() -> new Limit(1, 20).equals(server.usage().limits().get("maxWaiters")));
      waiterOfOther.cancel(false);
      held.close();
      other.close();
      structures.counter("c").set(0);
      structures.map("m").put("k", "brief", Duration.ofMillis(50));
      Await.until(() -> server.usage().limits().values().stream().allMatch(l -> l.used() == 0));
      assertThat(server.usage().heldLocks()).isZero();
    }
  }

  @Test
  void aServerShowsItsClientsAndTheFullestGroupAlsoAfterASnapshot() throws Exception {
    try (RaftServer server = startServer();
        Structures large = start(Structures.builder(), server, 1);
        Structures small = start(Structures.builder().maxCounters(2), server, 2)) {
      small.counter("a").set(1);
      String address = "127.0.0.1:" + transport.localAddress().getPort();
      try (Structures client =
          RemoteStructures.connect("test", c -> c.servers(address).group(1).timeout(Await.LIMIT))) {
        client.counter("a").set(1);
        client.counter("b").set(1);
        assertThat(server.usage().connectedClients()).isOne();
      }
      Await.until(() -> server.usage().connectedClients() == 0);
      assertThat(large.node().usage().limits()).containsEntry("maxCounters", new Limit(2, 100_000));
      assertThat(server.usage().limits()).containsEntry("maxCounters", new Limit(1, 2));
      small.node().snapshot().join();
    }
    try (RaftServer server = startServer()) {
      assertThat(server.usage().limits()).isEmpty();
      try (Structures small = Structures.builder().start(server, 2, node -> node.restart())) {
        Await.until(() -> new Limit(1, 2).equals(small.node().usage().limits().get("maxCounters")));
      }
    }
  }

  private RaftServer startServer() throws IOException {
    transport = NettyTransport.builder("test", ID).listen("127.0.0.1:0").build();
    return RaftServer.builder()
        .transport(transport)
        .dataDirectory(data)
        .config(Steady.ALONE)
        .start();
  }

  private static Structures start(Structures.Builder builder, RaftServer server, long group)
      throws IOException {
    return builder.clients().start(server, group, node -> node.bootstrap(List.of(ID)));
  }
}
