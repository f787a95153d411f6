// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.json.Troubles.History;
import io.quorate.json.Troubles.Note;
import io.quorate.json.Troubles.Release;
import io.quorate.json.Troubles.State;
import io.quorate.json.Troubles.Take;
import io.quorate.json.Troubles.Trouble;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a failed timer, a replay, the change feed and a backup have the history of the server. */
class StoredTimerFailuresTest {
  private static final NodeId SELF = NodeId.of("n1");
  private static final Map<NodeId, String> SEEDS = Map.of(SELF, "n1");
  private static final Take BAD_RECORD = new Take(1, 1, Trouble.BUG);
  private static final Note LATER = new Note(2, Trouble.NONE);

  private MemoryDisk log = new MemoryDisk();
  private MemorySnapshotDisk snapshots = new MemorySnapshotDisk();

  private record Server(RaftNode<TypedCommand<State, ?>, Bytes> node, Caller<State> caller)
      implements AutoCloseable {
    void awaitFailedTimer() {
      Await.until(
          node,
          () -> node.health().findings().stream()
              .anyMatch(finding -> finding.kind().equals("timer-failing")));
    }

    void passFailedTimer() {
      var _ = caller.call(BAD_RECORD).join();
      awaitFailedTimer();
      var _ = caller.call(LATER).join();
    }

    List<Integer> history() {
      return caller.query(new History()).join();
    }

    List<TypedCommand<State, ?>> feed() {
      return node.changes(1).join().entries().stream().map(Entry::command).toList();
    }

    @Override
    public void close() {
      node.close();
    }
  }

  private Server start(Release release, LogStorage storage) throws IOException {
    TypedStateMachine<State> machine = release.stateMachine();
    var node = machine
        .nodeBuilder()
        .transport(new MemoryNetwork().transport(SELF))
        .storage(storage)
        .snapshots(MemorySnapshotStore.open(snapshots))
        .config(Steady.ALONE)
        .changes()
        .seeds(SEEDS)
        .start();
    return new Server(node, machine.caller(node));
  }

  /** Returns a storage that lists the control entries by their kinds, as preview 10 does. */
  private static LogStorage ofPreview10(LogStorage storage) {
    InvocationHandler handler = (_, method, arguments) -> {
      Object result = method.invoke(storage, arguments);
      return result instanceof Optional<?> found && found.orElse(null) instanceof RecoveredLog all
          ? Optional.of(new RecoveredLog(
              all.hardState(),
              all.base(),
              all.lastIndex(),
              all.termStarts(),
              all.controlEntries().stream()
                  .filter(entry -> entry.kind().isControl())
                  .toList()))
          : result;
    };
    return (LogStorage) Proxy.newProxyInstance(
        LogStorage.class.getClassLoader(), new Class<?>[] {LogStorage.class}, handler);
  }

  @Test
  void aReplayFollowsTheOutcomesThatItsStorageDoesNotList() throws IOException {
    try (Server server = start(Release.USUAL, MemoryLogStorage.open(log))) {
      server.passFailedTimer();
      assertThat(server.feed()).containsExactly(BAD_RECORD, LATER);
    }
    for (Release release : List.of(Release.USUAL, Release.CORRECTED)) {
      try (Server server = start(release, ofPreview10(MemoryLogStorage.open(log)))) {
        assertThat(server.history()).startsWith(1, 2);
        assertThat(server.feed()).containsExactly(BAD_RECORD, LATER);
      }
    }
  }

  @Test
  void aRestoredBackupTriesTheTimerAgain(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("backup");
    try (Server server = start(Release.USUAL, MemoryLogStorage.open(log))) {
      server.passFailedTimer();
      var _ = server.node.backup(file).join();
    }
    log = new MemoryDisk();
    snapshots = new MemorySnapshotDisk();
    try (var storage = MemoryLogStorage.open(log);
        var store = MemorySnapshotStore.open(snapshots)) {
      var _ = Recovery.restore(file, storage, store, SELF, SEEDS);
    }

    try (Server server = start(Release.CORRECTED, MemoryLogStorage.open(log))) {
      assertThat(server.history()).containsExactly(1, 2, -1);
    }
  }
}
