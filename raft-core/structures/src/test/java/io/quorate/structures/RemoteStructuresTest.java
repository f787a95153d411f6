// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.structures.Servers.Background;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The structures as a group of a server with files and sockets, and their remote clients. */
@SuppressWarnings("LockNotBeforeTry") // Closing the structures releases all locks.
class RemoteStructuresTest {
  private static final NodeId SELF = NodeId.of("n1");
  private static final long GROUP = 5;

  private final NettyTransport transport =
      NettyTransport.builder("test", SELF).listen("127.0.0.1:0").build();
  private final RaftServer server;

  RemoteStructuresTest(@TempDir Path directory) throws IOException {
    server = RaftServer.builder()
        .transport(transport)
        .dataDirectory(directory)
        .config(Steady.ALONE)
        .start();
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void aRemoteClientSharesAllStructuresWithTheServer() throws Exception {
    try (Structures local = start(Structures.builder().clients().maxCounters(1));
        Structures remote = connect()) {
      local.counter("c").set(1);
      assertThat(remote.counter("c").incrementAndGet()).isEqualTo(2);
      assertThatThrownBy(remote.counter("d")::incrementAndGet)
          .isInstanceOf(LimitExceededException.class);

      long fence = local.lock("a").lockAndGetFence();
      assertThat(remote.lock("a").tryLock()).isFalse();
      Background<Long> waiter = Background.start(() -> {
        long next = remote.lock("a").lockAndGetFence();
        remote.lock("a").unlock();
        return next;
      });
      Await.until(() -> remote.lock("a").getQueueLength() == 1);
      local.lock("a").unlock();
      assertThat(waiter.get()).isGreaterThan(fence);

      ReplicatedMap<String> map = remote.map("m");
      assertThatThrownBy(() -> map.withFence(fence).set("k", "late"))
          .isInstanceOf(LockOwnershipLostException.class);
      var change = map.watch("k", map.getVersioned("k").version(), Await.LIMIT);
      local.map("m").set("k", "v");
      assertThat(change.join().orElseThrow().value()).isEqualTo("v");
      assertThat(map.keys("", 10)).containsExactly("k");

      Await.until(remote.election("e").campaign("far")::isLeader);
      assertThat(local.election("e").getLeader().orElseThrow().id()).isEqualTo("far");
    }
  }

  @Test
  @SuppressWarnings("try") // The early close is the subject.
  void aClientThatClosesOnItsOwnThreadReleasesItsLocks() throws Exception {
    try (Structures local = start(Structures.builder().clients());
        Structures remote = connect()) {
      Background<Long> holder = Background.start(remote.lock("a")::lockAndGetFence);
      assertThat(holder.get()).isPositive();
      holder.thread().join();
      CompletableFuture<?> closed = remote.map("m").watch("k", 0, Await.LIMIT).thenRun(() -> {
        assertThatThrownBy(remote.counter("c")::get).hasMessageContaining("might never end");
        remote.close();
      });
      local.map("m").set("k", "v");
      Await.until(closed::isDone);
      assertThat(closed).isCompleted();
      Await.until(() -> !local.lock("a").isLocked());
    }
  }

  @Test
  void remoteClientsAreRefusedByDefault() throws IOException {
    try (Structures local = start(Structures.builder());
        Structures remote = connect()) {
      local.counter("c").set(1);
      for (Runnable call : List.<Runnable>of(
          remote.counter("c")::incrementAndGet,
          remote.counter("c")::get,
          remote.lock("a")::tryLock)) {
        assertThatThrownBy(call::run).hasMessageContaining("does not serve clients");
      }
      assertThat(local.counter("c").get()).isEqualTo(1);
    }
  }

  @Test
  void aRestartKeepsTheStateOfTheSnapshotAndOfTheLog(@TempDir Path directory) throws IOException {
    long fence;
    try (RaftServer seeded = seeded(directory);
        Structures first = Structures.start(seeded, GROUP)) {
      first.map("m").set("k", "v");
      first.node().snapshot().join();
      first.counter("c").set(3);
      fence = first.lock("a").lockAndGetFence();
    }
    try (RaftServer seeded = seeded(directory);
        Structures second = Structures.start(seeded, GROUP)) {
      assertThat(second.map("m").get("k")).isEqualTo("v");
      assertThat(second.counter("c").get()).isEqualTo(3);
      assertThat(second.lock("a").tryLockAndGetFence()).isGreaterThan(fence);
    }
  }

  private static RaftServer seeded(Path directory) throws IOException {
    return RaftServer.builder()
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(directory)
        .config(Steady.ALONE)
        .seeds(Map.of(SELF, "n1"))
        .start();
  }

  private Structures start(Structures.Builder builder) throws IOException {
    return builder.start(server, GROUP, node -> node.bootstrap(List.of(SELF)));
  }

  private Structures connect() {
    String address = "127.0.0.1:" + transport.localAddress().getPort();
    return RemoteStructures.connect(
        "test",
        Await.LIMIT.multipliedBy(2),
        client -> client.servers(address).group(GROUP).timeout(Await.LIMIT));
  }
}
