// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes on real threads that are closed while their state machines work. */
@Timeout(60)
class ClosingDuringApplyTest {
  private static final NodeId A = NodeId.of("a");
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(50))
      .maxApplyStall(LONG)
      .maxWriteStall(LONG)
      .requestTimeout(LONG)
      .build();

  /** A state on disk that records its commands. The command "block" waits for the test. */
  private static final class Database implements StateMachine<String, String> {
    final List<String> commands = new CopyOnWriteArrayList<>();
    final CompletableFuture<Void> entered = new CompletableFuture<>();
    final CompletableFuture<Void> released = new CompletableFuture<>();
    private volatile long index;

    @Override
    public String apply(Entry<String> entry) {
      if (entry.command().equals("block")) {
        entered.complete(null);
        released.join();
      }
      commands.add(entry.command());
      index = entry.index();
      return "";
    }

    @Override
    public long lastApplied() {
      return index;
    }
  }

  private final Database database = new Database();
  private final RaftServer server = RaftServer.builder()
      .transport(new MemoryNetwork().transport(A))
      .storage(MemoryLogStorage.create())
      .seeds(Map.of(A, "a"))
      .config(CONFIG)
      .start();

  ClosingDuringApplyTest() throws IOException {}

  @AfterEach
  void close() {
    database.released.complete(null);
    server.close();
  }

  private RaftNode<String, String> start(long group, Database machine) {
    try {
      return server.node(group, machine, Codec.utf8()).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a node whose state machine is in a call, and has a further committed command. */
  private RaftNode<String, String> blocked() throws Exception {
    RaftNode<String, String> node = start(1, database);
    long first = node.propose("first").get().index();
    var _ = node.propose("block");
    var _ = node.propose("next");
    database.entered.get();
    Await.until(node, () -> {
      RaftStatus status = node.status();
      return status.commitIndex() >= first + 2 && status.commitIndex() == status.lastIndex();
    });
    return node;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("close() waits for the present call and begins no other, even after an interrupt")
  void waitsForPresentCall(boolean isInterrupted) throws Exception {
    RaftNode<String, String> node = blocked();
    CompletableFuture<List<String>> atReturn = new CompletableFuture<>();
    Thread closing = new Thread(() -> {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
      node.close();
      atReturn.complete(List.copyOf(database.commands));
    });
    closing.start();
    // The server forgets the node only after it has closed the way to the state machine.
    Await.until(node, () -> server.metrics().pendingBytes() == 0);
    database.released.complete(null);

    assertThat(atReturn.get()).containsExactly("first", "block");
    start(1, database).propose("last").get();
    assertThat(database.commands).containsExactly("first", "block", "next", "last");
  }

  @Test
  @DisplayName(
      "a second close() waits for the call after a thread of the library has closed the node")
  void onLibraryThread() throws Exception {
    RaftNode<String, String> node = blocked();
    RaftNode<String, String> other = start(2, new Database());
    other
        .read(() -> {
          node.close();
          return true;
        })
        .get();
    assertThat(database.commands).containsExactly("first");

    database.released.complete(null);
    node.close();
    assertThat(database.commands).containsExactly("first", "block");
  }

  @Test
  @DisplayName("the callback of a command can close its node and start it again")
  void restartInCallback() throws Exception {
    RaftNode<String, String> node = start(1, database);
    node.propose("first").get();
    CompletableFuture<RaftNode<String, String>> restarted = node.propose("block")
        .thenApply(applied -> {
          node.close();
          return start(1, database);
        });
    database.released.complete(null);

    restarted.get().propose("last").get();
    assertThat(database.commands).containsExactly("first", "block", "last");
  }
}
