// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A remote process whose watches find no room, with a real server. */
@Tag("slow")
class RefusedWatchTest {
  private static final NodeId ID = NodeId.of("n1");
  private static final Duration HOUR = Duration.ofHours(1);

  private final NettyTransport transport =
      NettyTransport.builder("test", ID).listen("127.0.0.1:0").build();

  @Test
  void listenersWaitersAndRegistrationsPollIfTheServerIsFull() throws Exception {
    RaftConfig small =
        Steady.ALONE.toBuilder().maxCommandBytes(1024).maxPendingBytes(1 << 16).build();
    try (Structures local = start(small);
        Structures remote = connect()) {
      ReplicatedMap<String> map = local.map("m");
      LockHandle held = local.leasedLock("a").withLease(HOUR).acquire();
      while (!map.watch("never", 0, HOUR).isCompletedExceptionally()) {
        assertThat(map.size()).isZero(); // Waits for the first look, which takes memory too.
      }
      remote.map("m").register("k", "up").whenReady().get();
      Subscription listener = remote.map("m").addListener("k", state -> {});
      CompletableFuture<?> grant = remote.leasedLock("a").acquireAsync();
      Await.until(() -> local.lock("a").getQueueLength() == 1);
      held.close();
      map.delete("k");
      Await.until(() -> listener.whenReady().isDone() && grant.isDone() && map.containsKey("k"));
      assertThat(CompletableFuture.allOf(grant, listener.whenReady())).isCompleted();
    }
  }

  @Test
  void registrationsLeaveTheClientAllItsWatches() throws Exception {
    try (Structures local = start(Steady.ALONE);
        Structures remote = connect()) {
      ReplicatedMap<String> map = remote.map("m");
      for (int i = 0; i < 100; i++) {
        map.register("k" + i, "up");
      }
      Await.until(() -> map.size() == 100);
      for (int i = 0; i < 100; i++) {
        local.map("m").delete("k" + i);
      }
      Await.until(() -> map.size() == 100);
      long version = map.getVersioned("never").version();
      for (int i = 0; i < RemoteStructures.MAX_LISTENERS; i++) {
        assertThat(map.watch("never", version, HOUR)).isNotDone();
      }
      assertThat(map.watch("never", version, HOUR)).isCompletedExceptionally();
    }
  }

  private Structures start(RaftConfig config) throws IOException {
    return Structures.builder()
        .clients()
        .start(node -> node.transport(transport)
            .storage(MemoryLogStorage.create())
            .config(config)
            .bootstrap(List.of(ID)));
  }

  private Structures connect() {
    return RemoteStructures.connect(
        "test", client -> client.servers("127.0.0.1:" + transport.localAddress().getPort()));
  }
}
