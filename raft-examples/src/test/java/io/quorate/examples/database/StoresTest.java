// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.Recovery;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine.Capture;
import io.quorate.StatePosition;
import io.quorate.examples.Directories;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs both stores on real nodes and files. */
@Tag("slow")
class StoresTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final Map<NodeId, String> SEEDS = Map.of(N1, "n1");
  private static final RaftConfig CONFIG = Steady.CONFIG.toBuilder()
      .snapshots(SnapshotPolicy.builder().everyEntries(10).trailingEntries(0).build())
      .build();

  private final MemoryNetwork network = new MemoryNetwork();
  private final List<RaftNode<?, ?>> nodes = new ArrayList<>();
  private final AtomicInteger captures = new AtomicInteger();
  private final AtomicInteger restores = new AtomicInteger();
  private final Path home;

  StoresTest(@TempDir Path home) {
    this.home = home;
  }

  private record Server(RaftNode<List<Change>, String> node, Database.Store store) {
    String propose(Change... changes) {
      return node.propose(List.of(changes)).join().result();
    }

    String get(String key) {
      return node.read(() -> store.get().apply(key)).join();
    }

    /** Counts until the log has lost the earlier commands, and returns the count. */
    String countUntilCompacted() {
      long last = node.status().lastIndex();
      return Await.value(
          () -> propose(Change.add("count", 1)), count -> node.status().firstIndex() > last + 1);
    }
  }

  @AfterEach
  void close() {
    Steady.close(nodes);
  }

  private Server start(
      Database database, String name, UnaryOperator<RaftNode.Builder<List<Change>, String>> role)
      throws Exception {
    Database.Store store = database.open(home.resolve(name + "-state"));
    var counting = new ForwardingStore(store.machine()) {
      @Override
      public Capture snapshot(StatePosition position) {
        captures.incrementAndGet();
        return super.snapshot(position);
      }

      @Override
      public void restore(InputStream in, StatePosition position) throws IOException {
        restores.incrementAndGet();
        super.restore(in, position);
      }
    };
    try {
      var node = role.apply(RaftNode.builder(counting, Change.CODEC))
          .transport(network.transport(NodeId.of(name)))
          .dataDirectory(home.resolve(name))
          .config(CONFIG)
          .start();
      nodes.add(node);
      return new Server(node, store);
    } catch (IOException | RuntimeException e) {
      counting.onClosed();
      throw e;
    }
  }

  private Server startAlone(Database database) throws Exception {
    Server server = start(database, "n1", builder -> builder.seeds(SEEDS));
    Steady.settle(List.of(server.node));
    return server;
  }

  @ParameterizedTest
  @EnumSource
  void aCommandThatThrowsInABatchLeavesNothing(Database database) throws Exception {
    Server server = startAlone(database);
    server.propose(Change.put("name", "Ada"));
    CompletableFuture<Boolean> held = new CompletableFuture<>();
    CompletableFuture<Boolean> committed = new CompletableFuture<>();
    var _ = server.node.read(() -> held.complete(true) && committed.join(), ReadConsistency.LOCAL);
    held.join();
    long last = server.node.status().lastIndex();
    var before = server.node.propose(List.of(Change.add("count", 1)));
    var failing = server.node.propose(List.of(
        Change.add("count", 10),
        Change.put("new", "x"),
        Change.parse("DELETE other"),
        Change.add("name", 1)));
    var after = server.node.propose(List.of(Change.add("count", 100)));
    Await.until(server.node, () -> server.node.status().commitIndex() >= last + 3);
    committed.complete(true);

    assertThat(before.join().result()).isEqualTo("1");
    assertThatThrownBy(failing::join).hasCauseInstanceOf(CommandFailedException.class);
    assertThat(after.join().result()).isEqualTo("101");
    assertThat(server.get("new")).isEmpty();
    server.node.close();
    assertThat(startAlone(database).get("count")).isEqualTo("101");
  }

  @ParameterizedTest
  @EnumSource
  void compactsAndRestartsWithoutACopy(Database database) throws Exception {
    Server server = startAlone(database);
    server.propose(
        Change.put("name", "Ada Lovelace"), Change.put("old", "x"), Change.parse("DELETE old"));
    String count = server.countUntilCompacted();
    server.node.close();

    Server restarted = startAlone(database);
    assertThat(restarted.get("count")).isEqualTo(count);
    assertThat(restarted.get("name")).isEqualTo("Ada Lovelace");
    assertThat(restarted.get("old")).isEmpty();
    assertThat(captures).hasValue(0);
    assertThat(restores).hasValue(0);
  }

  @ParameterizedTest
  @EnumSource
  void aNewServerGetsTheState(Database database) throws Exception {
    Server first = startAlone(database);
    String count = first.countUntilCompacted();
    Server second = start(database, "n2", RaftNode.Builder::join);
    first.node.change(change -> change.addVoter(second.node.id())).join();

    assertThat(second.get("count")).isEqualTo(count);
    assertThat(second.propose(Change.add("count", -Long.parseLong(count)))).isEqualTo("0");
    assertThat(restores).hasValue(1);
  }

  @ParameterizedTest
  @EnumSource
  void aBackupStartsANewCluster(Database database) throws Exception {
    Server server = startAlone(database);
    String count = server.countUntilCompacted();
    server.node.backup(home.resolve("backup")).join();
    server.propose(Change.add("count", 1));
    server.node.close();
    Directories.delete(home.resolve("n1"));
    Directories.delete(home.resolve("n1-state"));

    Recovery.restore(home.resolve("backup"), home.resolve("n1"), N1, SEEDS);
    startAlone(database).node.close();
    assertThat(startAlone(database).get("count")).isEqualTo(count);
    assertThat(restores).hasValue(1);
  }

  @ParameterizedTest
  @EnumSource
  void refusesTheDatabaseOfAnotherCluster(Database database) throws Exception {
    Server old = startAlone(database);
    old.propose(Change.add("count", 1));
    old.node.close();
    Directories.delete(home.resolve("n1"));
    Files.move(home.resolve("n1-state"), home.resolve("old-state"));
    Server fresh = startAlone(database);
    fresh.propose(Change.add("count", 1000));
    fresh.node.close();
    Directories.delete(home.resolve("n1-state"));
    Files.move(home.resolve("old-state"), home.resolve("n1-state"));

    assertThatThrownBy(() -> startAlone(database)).hasMessageContaining("cluster");
  }

  @ParameterizedTest
  @EnumSource
  void aCaptureIgnoresLaterBatches(Database database) throws Exception {
    Database.Store store = database.open(home);
    var machine = store.machine();
    machine.apply(entry(1, Change.put("name", "Ada")));
    machine.endBatch(StatePosition.ofIndex(1));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (Capture capture = machine.snapshot(StatePosition.ofIndex(1))) {
      machine.apply(entry(2, Change.put("name", "Grace")));
      machine.endBatch(StatePosition.ofIndex(2));
      capture.writeTo(out);
    }

    machine.restore(new ByteArrayInputStream(out.toByteArray()), StatePosition.ofIndex(1));
    assertThat(store.get().apply("name")).isEqualTo("Ada");
    assertThat(machine.position().index()).isEqualTo(1);
    machine.onClosed();
  }

  static Entry<List<Change>> entry(long index, Change change) {
    return new Entry<>(index, 1, List.of(change));
  }
}
