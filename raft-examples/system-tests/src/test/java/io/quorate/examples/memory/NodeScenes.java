// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import io.quorate.Codec;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The ways in which the requests of a node end. */
final class NodeScenes {
  private static final NodeId A = NodeId.of("a");
  private static final List<NodeId> ALONE = List.of(A);
  private static final List<NodeId> WITHOUT_QUORUM = List.of(A, NodeId.of("b"));

  /** Enough to let the JDK's collections grow. */
  private static final int COMMANDS = 20;

  private static final Duration SHORT = Duration.ofMillis(30);
  private static final Duration LONG = Duration.ofSeconds(1);

  private final Shortage shortage;
  private final Requests requests = new Requests();
  private final Commands state = new Commands();

  NodeScenes(Shortage shortage) {
    this.shortage = shortage;
  }

  void results() throws IOException {
    play(ALONE, node -> {
      requestAll(node, LONG);
      requests.add("snapshot", node::snapshot);
    });
  }

  void deadlines() throws IOException {
    play(WITHOUT_QUORUM, node -> {
      requests.add("early", () -> node.propose("early", SHORT));
      // A failed loop still has its last batch, so this command must be in an earlier one.
      Requests barrier = new Requests();
      barrier.add("local read", () -> node.read(() -> 0, ReadConsistency.LOCAL, SHORT));
      barrier.awaitAll();
      requestAll(node, SHORT);
    });
  }

  void stop() throws IOException {
    play(ALONE, node -> {
      requests.add(Commands.FATAL, () -> node.propose(Commands.FATAL));
      requestAll(node, LONG);
    });
  }

  private void requestAll(RaftNode<String, String> node, Duration timeout) {
    requests.add("once", () -> node.proposeOnce("key", "once", timeout));
    for (int i = 0; i < COMMANDS; i++) {
      String command = "command " + i;
      requests.add(command, () -> node.propose(command, timeout));
    }
    requests.add("read", () -> node.read(state.applied::size, timeout));
    requests.add("watch", () -> node.readWhen(() -> state.applied.stream().findAny(), timeout));
    requests.add("changes", () -> node.changes(1, timeout));
  }

  private void play(List<NodeId> voters, Consumer<RaftNode<String, String>> calls)
      throws IOException {
    try (RaftNode<String, String> node = RaftNode.builder(state, Codec.utf8())
        .transport(new MemoryNetwork().transport(A))
        .storage(MemoryLogStorage.create())
        .snapshots(MemorySnapshotStore.open(new MemorySnapshotDisk()))
        .keys(Codec.utf8(), Duration.ofHours(1))
        .bootstrap(voters)
        .start()) {
      node.campaign();
      shortage.threaten(thread -> true);
      try {
        calls.accept(node);
        requests.awaitAll();
      } finally {
        shortage.end();
      }
    }
    requests.requireFailuresOf(
        state.applied, failure -> failure instanceof RaftException raft && raft.mayHaveApplied());
  }
}
