// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.StateMachine;
import io.quorate.examples.CodeBlocks;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** The steps with which the manual brings existing data into a cluster. */
@Tag("slow")
class MigrationTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final Map<NodeId, String> SEEDS =
      Map.of(N1, "", NodeId.of("n2"), "", NodeId.of("n3"), "");

  private final MemoryNetwork network = new MemoryNetwork();
  private final List<RaftNode<?, ?>> nodes = new ArrayList<>();

  @TempDir
  Path home;

  /** A state in memory, as another library would have it too. */
  private static final class Counter implements StateMachine<Long, Long> {
    long value;

    @Override
    public Long apply(Entry<Long> entry) {
      value += entry.command();
      return value;
    }

    @Override
    public Capture snapshot() {
      long copy = value;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      value = new DataInputStream(in).readLong();
    }
  }

  @AfterEach
  void close() {
    Steady.close(nodes);
  }

  private <C, R> RaftNode<C, R> start(NodeId id, RaftNode.Builder<C, R> builder)
      throws IOException {
    if (id.equals(N1)) {
      Recovery.restore(home.resolve("state.backup"), home.resolve("n1"), N1, SEEDS);
    }
    var node = builder
        .transport(network.transport(id))
        .config(Steady.CONFIG)
        .dataDirectory(home.resolve(id.value()))
        .seeds(SEEDS)
        .start();
    nodes.add(node);
    Steady.elect(nodes);
    Await.until(nodes, () -> node.health().ready());
    return node;
  }

  @Test
  @DisplayName("the rows of a single database reach all servers")
  void database() throws Exception {
    Path copy = Files.createDirectories(home.resolve("import/current"));
    try (RocksDB old = RocksDB.open(copy.toString())) {
      old.put("colour".getBytes(UTF_8), "red".getBytes(UTF_8));
    }

    var store = new RocksStore(home.resolve("import")); // opens import/current
    Recovery.importState(store, home.resolve("state.backup"));
    store.onClosed();

    for (NodeId id : new TreeSet<>(SEEDS.keySet())) {
      var replica = new RocksStore(home.resolve("state-" + id));
      var node = start(id, RaftNode.builder(replica, Change.CODEC));
      assertThat(node.read(() -> replica.get("colour")).join()).isEqualTo("red");
    }
  }

  @Test
  @DisplayName("the state in a snapshot file of another format reaches all servers")
  void otherLibrary() throws IOException {
    Path oldSnapshot = Files.writeString(home.resolve("data"), "41");

    var counter = new Counter();
    counter.value = Long.parseLong(Files.readString(oldSnapshot)); // your old code for loading
    Recovery.importState(counter, home.resolve("state.backup"));

    for (NodeId id : new TreeSet<>(SEEDS.keySet())) {
      var node = start(id, RaftNode.builder(new Counter(), Codec.int64()));
      assertThat(node.propose(1L).join().result()).isEqualTo(41L + nodes.size());
    }
  }

  @Test
  @DisplayName("the manual shows this code")
  void guide() throws IOException {
    String code = CodeBlocks.codeOf("src/test/java/io/quorate/examples/database/MigrationTest.java")
        + CodeBlocks.codeOf("src/test/java/io/quorate/examples/events/DirectoryTest.java");
    assertThat(CodeBlocks.shownBy("docs/use/migrating.md"))
        .isNotEmpty()
        .allSatisfy(block -> assertThat(code).containsIgnoringWhitespaces(block));
  }
}
