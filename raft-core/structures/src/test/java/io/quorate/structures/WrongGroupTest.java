// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.OverloadedException;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.UnavailableException;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A remote client writes only after it knows that its group runs the structures. */
@Tag("slow")
class WrongGroupTest {
  private static final NodeId SELF = NodeId.of("n1");

  private final AtomicInteger foreignCommands = new AtomicInteger();
  private final TcpProxy proxy = new TcpProxy(0);
  private final List<AutoCloseable> open = new ArrayList<>();

  WrongGroupTest() throws IOException {}

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
    proxy.close();
  }

  @Test
  void everyCallNamesTheMissingGroupAndChangesNothing() throws IOException {
    RaftServer server = startServer();
    RaftNode<?, ?> application = startApplication(server);
    startStructures(server, 1);
    Structures remote = connect(client -> {});
    long before = application.status().lastIndex();

    for (Runnable call : List.<Runnable>of(
        remote.lock("a")::tryLock,
        remote.lock("a")::lock,
        remote.leasedLock("a")::tryAcquire,
        remote.counter("c")::incrementAndGet,
        remote.counter("c")::get,
        () -> remote.map("m").set("k", "v"),
        () -> remote.map("m").watch("k", 0, Await.LIMIT).join())) {
      assertThatThrownBy(call::run)
          .hasMessageContainingAll("group 0 does not run the structures", ".group(1)");
    }
    remote.close();

    assertThat(foreignCommands).hasValue(0);
    assertThat(application.status().lastIndex())
        .as("one session for each lane at most")
        .isLessThanOrEqualTo(before + 2);
    assertThat(connect(client -> client.group(1)).counter("c").incrementAndGet())
        .isOne();
  }

  @Test
  void writesBeforeTheStartOfTheClusterKeepTheirOrderTimeoutAndLimit() throws IOException {
    AtomicCounter hasty =
        connect(client -> client.timeout(Duration.ofMillis(100))).counter("c");
    assertThatThrownBy(hasty::incrementAndGet).isInstanceOf(UnavailableException.class);

    AtomicCounter counter = connect(client -> client.maxInFlightBytes(64 << 10)).counter("c");
    List<CompletableFuture<Long>> writes = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      writes.add(counter.addAndGetAsync(1));
    }
    assertThatThrownBy(writes.get(299)::join).hasCauseInstanceOf(OverloadedException.class);

    startStructures(startServer(), 0);
    for (int i = 0; i < 100; i++) {
      assertThat(writes.get(i).join()).isEqualTo(i + 1);
    }
  }

  @Test
  void theCheckIsRepeatedAfterAFailure() throws IOException {
    AtomicCounter counter = connect(client -> {}).counter("c");
    startApplication(startServer());
    for (int round = 0; round < 2; round++) {
      assertThatThrownBy(counter::incrementAndGet)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(".group(1)");
    }
    assertThat(foreignCommands).hasValue(0);
  }

  private RaftServer startServer() throws IOException {
    NettyTransport transport =
        NettyTransport.builder("test", SELF).listen("127.0.0.1:0").build();
    RaftServer server = RaftServer.builder()
        .transport(transport)
        .storage(MemoryLogStorage.create())
        .snapshots(MemorySnapshotStore.create())
        .config(Steady.ALONE)
        .seeds(Map.of(SELF, proxy.address()))
        .start();
    open.add(server);
    proxy.target(transport.localAddress().getPort());
    return server;
  }

  private RaftNode<?, ?> startApplication(RaftServer server) throws IOException {
    StateMachine<String, Long> machine = entry -> (long) foreignCommands.incrementAndGet();
    var node = server.node(0, machine, Codec.utf8()).clients(Codec.int64()).start();
    Steady.awaitSettled(List.of(node));
    return node;
  }

  private void startStructures(RaftServer server, long group) throws IOException {
    open.add(0, Structures.builder().clients().start(server, group));
  }

  private Structures connect(Consumer<RaftClient.Builder<?, ?>> settings) {
    Structures remote = RemoteStructures.connect(
        "test", client -> settings.accept(client.servers(proxy.address()).timeout(Await.LIMIT)));
    open.add(0, remote);
    return remote;
  }
}
