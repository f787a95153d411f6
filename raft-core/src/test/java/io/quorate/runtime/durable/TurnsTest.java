// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.runtime.worker.Workers;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** An applier whose thread other groups wait for. */
class TurnsTest {
  /** A state in memory that appends texts. Each call lasts a whole turn. */
  private final class Text implements StateMachine<String, String> {
    String text = "";

    @Override
    public String apply(Entry<String> entry) {
      call(entry.command());
      if (entry.command().equals("!")) {
        throw new IllegalArgumentException("refused");
      }
      return text += entry.command();
    }

    @Override
    public Capture snapshot() {
      call("snapshot " + text);
      byte[] copy = text.getBytes(UTF_8);
      return out -> out.write(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      text = new String(in.readAllBytes(), UTF_8);
    }
  }

  private final List<String> calls = new ArrayList<>();
  private final Text text = new Text();
  private JournalServer server;

  private String call(String name) {
    calls.add(name);
    server.workers.stall(Workers.TURN_NANOS);
    return name;
  }

  private void start(StateMachine<String, String> machine, RaftConfig config) throws IOException {
    server = new JournalServer(config, 1);
    server.start(machine).workers.beCrowded();
    server.workers.hold("apply");
  }

  private CompletableFuture<String> read(String name, ReadConsistency consistency) {
    return server.node.read(() -> call(name), consistency);
  }

  /** Gives the applier one turn, and returns its calls. */
  private List<String> turn() {
    server.workers.runAll();
    calls.clear();
    server.workers.release("apply");
    server.workers.run("apply");
    server.workers.hold("apply");
    return List.copyOf(calls);
  }

  private List<List<String>> turns(int count) {
    List<List<String>> turns = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      turns.add(turn());
    }
    turns.removeIf(List::isEmpty);
    return turns;
  }

  @Test
  @DisplayName("a turn ends between two commands or queries, and nothing overtakes the rest")
  void order() throws IOException {
    start(text, RaftConfig.DEFAULT);
    var results = server.propose("a", "b", "c");
    assertThat(turn()).containsExactly("a");
    assertThat(results.get(0)).isCompleted();

    var reads = List.of(
        read("one", ReadConsistency.LINEARIZABLE), read("two", ReadConsistency.LINEARIZABLE));
    server.workers.runAll();
    server.propose("d");

    assertThat(turns(10))
        .containsExactly(List.of("b"), List.of("c"), List.of("one"), List.of("two"), List.of("d"));
    assertThat(reads).allMatch(CompletableFuture::isDone);
    assertThat(results.get(2).join().result()).isEqualTo("abc");
    assertThat(server.node.status().lastApplied()).isEqualTo(6);
  }

  @Test
  @DisplayName("a database keeps the thread until it has ended its batch")
  void database() throws IOException {
    Journal journal = new Journal();
    start(journal, RaftConfig.DEFAULT);
    journal.onCall = name -> {
      calls.add(name);
      server.workers.stall(StateBatch.MAX_NANOS / 2);
    };
    server.propose("a", "b", "c");
    server.propose("d");
    server.propose("e");

    assertThat(turns(10))
        .containsExactly(
            List.of("a", "b", "end 4"), List.of("c", "d", "end 6"), List.of("e", "end 7"));
  }

  @Test
  @DisplayName("a group that is never idle takes snapshots, and each one fits its index")
  void snapshots() throws IOException {
    RaftConfig config = RaftConfig.builder()
        .snapshots(SnapshotPolicy.builder().everyEntries(3).adaptive(false).build())
        .build();
    start(text, config);
    List<String> seen = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      server.propose("a", i % 2 == 0 ? "!" : "b", "c", "d");
      seen.addAll(turn());
    }
    assertThat(seen).anyMatch(name -> name.startsWith("snapshot"));

    for (int i = 0; i < 200; i++) {
      seen.addAll(turn());
    }
    assertThat(seen)
        .filteredOn(name -> name.startsWith("snapshot a"))
        .isNotEmpty()
        .allMatch(name -> name.endsWith("d"), "taken after a whole batch");
    assertThat(text.text).isEqualTo("acdabcd".repeat(15));
    server.workers.release("apply");
    server.close();
    Text restarted = new Text();
    server.start(restarted);
    assertThat(restarted.text).isEqualTo(text.text);
  }

  @Test
  @DisplayName("closing between two turns ends every request, and calls the state machine no more")
  void closing() throws IOException {
    start(text, RaftConfig.DEFAULT);
    var results = server.propose("a", "b");
    CompletableFuture<String> read = read("one", ReadConsistency.LOCAL);
    turn();

    server.workers.release("apply");
    server.close();

    assertThat(calls).containsExactly("a");
    assertThat(results.get(1)).isCompletedExceptionally();
    assertThat(read).isCompletedExceptionally();
  }
}
