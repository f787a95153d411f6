// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.structures.request.NodeGroup;
import io.quorate.structures.request.Poller;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.Limits;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class NodeGroupTest {
  @Test
  @DisplayName("commands that wait for the limits of their server keep their order")
  void order() throws Exception {
    NodeId id = NodeId.of("n1");
    StructuresMachine machine = new StructuresMachine(Limits.DEFAULT);
    try (var node = RaftNode.builder(machine, Formats.COMMANDS)
        .transport(new MemoryNetwork().transport(id))
        .storage(MemoryLogStorage.create())
        .config(Steady.ALONE)
        .bootstrap(List.of(id))
        .start()) {
      Semaphore applier = new Semaphore(0);
      var _ = node.read(
          () -> {
            applier.acquireUninterruptibly();
            return true;
          },
          ReadConsistency.LOCAL);
      Await.until(applier::hasQueuedThreads);
      NodeGroup group = new NodeGroup(node, machine, Limits.DEFAULT);
      var futures = Stream.generate(() -> group.propose(new Command.Add("c", 1, 0)))
          .limit(20)
          .toList();
      applier.release();

      assertThat(futures).map(future -> future.join().index()).isSorted();
    }
  }

  @Test
  @DisplayName("a listener's watch ends in time to reveal an outage, and a user's keeps its time")
  @SuppressWarnings("unchecked") // The node only records the timeouts of its watches.
  void timeouts() {
    List<Object> timeouts = new ArrayList<>();
    var node = (RaftNode<Command, Result>) Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[] {RaftNode.class}, (self, method, arguments) -> {
          timeouts.add(arguments[1]);
          return new CompletableFuture<>();
        });
    NodeGroup group = new NodeGroup(node, new StructuresMachine(Limits.DEFAULT), null);
    Poller poller = new Poller(group, new VirtualProcess());
    Question.Watch watch = new Question.Watch(new Question.CounterValue("c"), 0);

    var _ = poller.watch(watch, Poller.LONG_WAIT);
    var _ = poller.watch(watch, Duration.ofSeconds(1));
    var _ = group.watch(watch, Duration.ofHours(1));

    assertThat(timeouts)
        .containsExactly(Duration.ofSeconds(30), Duration.ofSeconds(1), Duration.ofHours(1));
  }
}
