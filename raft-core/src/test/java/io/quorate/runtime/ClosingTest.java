// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.NodeStoppedException;
import io.quorate.RaftConfig;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import io.quorate.runtime.snapshot.StoredSessions;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.session.SessionTable;
import io.quorate.spi.SnapshotSink;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that is closed, or that cannot start, releases everything that it holds. */
class ClosingTest {
  private static final RaftConfig SNAPSHOT_AFTER_EACH_COMMAND = CONFIG.toBuilder()
      .snapshots(SnapshotPolicy.builder().everyEntries(1).build())
      .build();

  /** Records the calls of its methods. */
  private static final class RecordingMachine implements StateMachine<String, String> {
    final List<String> calls = new ArrayList<>();
    Runnable duringSnapshot = () -> {};

    @Override
    public String apply(Entry<String> entry) {
      calls.add("apply " + entry.command());
      return entry.command();
    }

    @Override
    public void restore(InputStream in) {
      calls.add("restore");
    }

    @Override
    public Capture snapshot() {
      calls.add("snapshot");
      duringSnapshot.run();
      return new Capture() {
        @Override
        public void writeTo(OutputStream out) {
          calls.add("write");
        }

        @Override
        public void close() {
          calls.add("release");
        }
      };
    }
  }

  private final RecordingMachine machine = new RecordingMachine();
  private final SteppedNode node =
      new SteppedNode(SNAPSHOT_AFTER_EACH_COMMAND, MemorySnapshotStore.create(), machine);

  /** Commits a command, which the state machine has not applied yet. */
  private void commit() {
    node.leading();
    node.workers.runAll();
    machine.calls.clear();
    node.propose("x");
    while (node.workers.run("loop") || node.workers.run("log-writer")) {}
  }

  @Test
  @DisplayName("a closing node leaves committed commands and waiting queries to the next start")
  void appliesNothingMore() {
    commit();
    CompletableFuture<?> read =
        node.node.read(() -> machine.calls.add("query"), ReadConsistency.LOCAL);
    node.workers.run("loop");
    node.node.close();

    assertThat(machine.calls).isEmpty();
    assertThat(read).isCompletedExceptionally();
  }

  @Test
  @DisplayName("a closing node releases a capture that waits for the writer, and does not write it")
  void releasesWaitingCapture() {
    commit();
    node.workers.run("apply");
    node.node.close();

    assertThat(machine.calls).containsExactly("apply x", "snapshot", "release");
  }

  @Test
  @DisplayName("a node that is closed during snapshot() releases the capture")
  void releasesCapture() {
    commit();
    machine.duringSnapshot = node.node::close;
    node.workers.run("apply");

    assertThat(machine.calls).containsExactly("apply x", "snapshot", "release");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("the node does not call the state machine after close() has returned")
  void leavesStateMachineAlone(boolean moreToApply) {
    node.leading();
    node.workers.runAll();
    machine.calls.clear();
    CompletableFuture<?> _ = node.node.propose("x").thenRun(() -> {
      node.node.close();
      machine.calls.add("closed");
    });
    if (moreToApply) {
      node.propose("y");
    }
    node.workers.runAll();

    assertThat(machine.calls).containsExactly("apply x", "closed");
  }

  @Test
  @DisplayName("a node that cannot start one of its threads closes the others")
  void failedThread() {
    SteppedWorkers workers = new SteppedWorkers();
    workers.failStart("snapshot-streams", new OutOfMemoryError("unable to create native thread"));
    FaultyStorage storage = FaultyStorage.inMemory();

    assertThatThrownBy(() -> NodeStarter.start(
            new ServerResources(new FakeTransport(A), storage, null),
            new NodeSettings<>(
                GroupId.FIRST,
                machine,
                Codec.utf8(),
                CONFIG,
                new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A))),
                List.of()),
            workers,
            new SplittableRandom(1),
            CoreObserver.NONE))
        .isInstanceOf(OutOfMemoryError.class);
    assertThat(workers.isClosed("log-writer")).isTrue();
    assertThat(storage.isClosed()).isTrue();
  }

  @Test
  @DisplayName("close() ends all requests and closes the log even if the transport throws")
  void throwingTransport() {
    SteppedNode waiting = new SteppedNode(A, B, C);
    TrackedRequest<Integer> read = waiting.read();
    waiting.transport.failCloseWith(new IllegalStateException("broken transport"));
    waiting.node.close();

    assertThat(read.failure()).isInstanceOf(NodeStoppedException.class);
    assertThat(waiting.storage.isClosed()).isTrue();
  }

  @Test
  @DisplayName("a node closes everything if restore throws an Error at the start")
  void failedRestore() throws IOException {
    ClusterConfiguration voters = ClusterConfiguration.ofVoters(List.of(A));
    MemorySnapshotStore snapshots = MemorySnapshotStore.create();
    LogEntry entry = new LogEntry(1, 1, EntryKind.COMMAND, Bytes.utf8("x"));
    SnapshotSink sink =
        snapshots.create(GroupId.FIRST, new SnapshotMetadata(entry.id(), voters, 0));
    StoredSessions.write(new SessionTable().capture(), false, sink);
    sink.publish();
    FaultyStorage storage =
        FaultyStorage.holding(voters, new HardState(1, null, 1), List.of(entry));
    FakeTransport transport = new FakeTransport(A);
    transport.failCloseWith(new IllegalStateException("broken transport"));
    StateMachine<String, String> broken = new StateMachine<>() {
      @Override
      public String apply(Entry<String> entry) {
        return "";
      }

      @Override
      public void restore(InputStream in) {
        throw new NoClassDefFoundError("Decoder");
      }
    };

    assertThatThrownBy(() -> NodeStarter.start(
            new ServerResources(transport, storage, snapshots),
            new NodeSettings<>(
                GroupId.FIRST, broken, Codec.utf8(), CONFIG, new StartMode.Restart(), List.of()),
            new SteppedWorkers(),
            new SplittableRandom(1),
            CoreObserver.NONE))
        .isInstanceOf(NoClassDefFoundError.class);
    assertThat(transport.isClosed()).isTrue();
    assertThat(storage.isClosed()).isTrue();
    assertThatThrownBy(() -> snapshots.list(GroupId.FIRST)).hasMessageContaining("closed");
  }
}
