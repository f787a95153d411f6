// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static io.quorate.runtime.SteppedNode.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Echo;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The limits up to which close() waits for code of the application that does not return. */
@Timeout(60)
@Tag("slow")
class ClosingWaitsTest {
  /** One second for all callbacks, and a tenth for the state machines to answer open requests. */
  private static final Duration SHORT_WAITS = Duration.ofMillis(1_100);

  private final WaitCountingWorkers workers = new WaitCountingWorkers();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final ServerRuntime server = ServerRuntime.start(
      resources(), workers, Steady.ALONE, null, new SplittableRandom(1), 1L << 30);

  ClosingWaitsTest() throws IOException {}

  @AfterEach
  void close() {
    released.complete(null);
    server.close();
  }

  private RaftNode<Long, Long> start(
      long group, StateMachine<Long, Long> machine, RaftListener... listeners) throws IOException {
    return NodeStarter.start(server, settings(group, machine, listeners));
  }

  private static ServerResources resources() {
    return new ServerResources(
        new MemoryNetwork().transport(A), MemoryLogStorage.create(), MemorySnapshotStore.create());
  }

  private static NodeSettings<Long, Long> settings(
      long group, StateMachine<Long, Long> machine, RaftListener... listeners) {
    return new NodeSettings<>(
        new GroupId(group),
        machine,
        Codec.int64(),
        Steady.ALONE,
        new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A))),
        List.of(listeners));
  }

  @Test
  @DisplayName("a callback that waits for close() delays it by one second, not ten")
  void waitingCallback() throws Exception {
    Echo machine = new Echo(() -> {
      released.join();
      return out -> {};
    });
    // A node that has its server for itself also closes that server.
    WaitCountingWorkers own = new WaitCountingWorkers();
    RaftNode<Long, Long> node = NodeStarter.start(
        resources(), settings(0, machine), own, new SplittableRandom(1), CoreObserver.NONE);
    node.propose(1L).get();
    // This is like a callback that calls System.exit while a shutdown hook closes the node.
    CompletableFuture<Void> closed = node.snapshot()
        .thenAccept(index -> CompletableFuture.runAsync(node::close).join());
    released.complete(null);
    closed.get();

    assertThat(own.waitedInVain()).isLessThanOrEqualTo(SHORT_WAITS);
  }

  @Test
  @DisplayName("close() waits for the blocked listeners of all groups together")
  void blockedListeners() throws Exception {
    RaftListener blocked = new RaftListener() {
      @Override
      public void onRole(RaftRole role, long term, @Nullable NodeId leader) {
        released.join();
      }
    };
    List<RaftNode<Long, Long>> nodes = new ArrayList<>();
    for (int group = 0; group < 20; group++) {
      nodes.add(start(group, Entry::command, blocked));
    }
    Await.until(
        nodes, () -> nodes.stream().allMatch(node -> node.status().role() == RaftRole.LEADER));
    server.close();

    assertThat(workers.vainWaits()).isPositive();
    assertThat(workers.waitedInVain()).isLessThanOrEqualTo(SHORT_WAITS);
  }

  @Test
  @DisplayName("a thread of the library does not wait for the state machine of a node it closes")
  void libraryThread() throws Exception {
    CompletableFuture<Void> entered = new CompletableFuture<>();
    RaftNode<Long, Long> node = start(1, entry -> {
      entered.complete(null);
      released.join();
      return entry.command();
    });
    var _ = node.propose(1L);
    entered.get();
    start(2, Entry::command)
        .read(() -> {
          node.close();
          return true;
        })
        .get();

    assertThat(workers.waitedInVain()).isLessThanOrEqualTo(SHORT_WAITS);
  }
}
