// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.StatePosition;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A lone seed starts on a database that has rows already, and a second server joins. */
@Tag("slow")
class ExistingRowsTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  private final MemoryNetwork network = new MemoryNetwork();
  private final List<RaftNode<?, ?>> nodes = new ArrayList<>();
  private final Set<NodeId> withStore = new HashSet<>(Set.of(A, B));
  private final AtomicInteger storeFailures = new AtomicInteger();
  private String failingMethod = "";
  private String command = "command";
  private RaftConfig config = Steady.ALONE;
  private Journal first = new Journal();

  @AfterEach
  void close() {
    Steady.close(nodes);
  }

  private RaftNode<String, String> start(NodeId id, Journal journal) throws IOException {
    var builder = RaftNode.builder(journal, Codec.utf8())
        .transport(network.transport(id))
        .storage(MemoryLogStorage.create())
        .config(config)
        .seeds(Map.of(A, ""));
    var node = (withStore.contains(id) ? builder.snapshots(store()) : builder).start();
    nodes.add(node);
    return node;
  }

  private SnapshotStore store() {
    SnapshotStore real = MemorySnapshotStore.create();
    return (SnapshotStore) Proxy.newProxyInstance(
        getClass().getClassLoader(),
        new Class<?>[] {SnapshotStore.class},
        (proxy, method, args) -> {
          if (method.getName().equals(failingMethod) && storeFailures.getAndDecrement() > 0) {
            throw new IOException("the disk fails");
          }
          try {
            return method.invoke(real, args);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  private String stateOfNewMember() throws IOException {
    first.committed = "rows ";
    var leader = start(A, first);
    leader.propose(command).join();
    Journal second = new Journal();
    var joined = start(B, second);
    leader.change(change -> change.addLearner(B)).join();
    Await.until(nodes, () -> joined.health().ready());
    return joined.read(() -> second.committed).join();
  }

  private void failCopies(int count, RuntimeException failure) {
    AtomicInteger left = new AtomicInteger(count);
    first.onCall = call -> {
      if (call.startsWith("snapshot") && left.getAndDecrement() > 0) {
        throw failure;
      }
    };
  }

  @ParameterizedTest
  @CsvSource({"0, rows command", "2, rows command", "1000, command"})
  @DisplayName("the new member gets the rows, unless snapshot() never works")
  void copies(int failures, String expected) throws IOException {
    failCopies(failures, new IllegalStateException("no checkpoint"));
    assertThat(stateOfNewMember()).isEqualTo(expected);
  }

  @Test
  @DisplayName("a member joins by the log if the capture is null")
  void noCapture() throws IOException {
    first = new Journal() {
      @Override
      public Capture snapshot(StatePosition at) {
        return null;
      }
    };
    assertThat(stateOfNewMember()).isEqualTo("command");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  @DisplayName("a member joins by the log if it or its leader has no snapshot store")
  void noStore(String server) throws IOException {
    withStore.remove(NodeId.of(server));
    assertThat(stateOfNewMember()).isEqualTo("command");
  }

  @Test
  @DisplayName("the new member waits until a fault of the disk has passed")
  void passingFault() throws IOException {
    failCopies(4, new IllegalStateException(new IOException("no room")));
    assertThat(stateOfNewMember()).isEqualTo("rows command");
  }

  @Test
  @DisplayName("a member joins by the log if there is never room for a copy")
  void noRoom() throws IOException {
    first = new Journal() {
      @Override
      public Capture snapshot(StatePosition at) {
        return out -> {
          throw new IOException("no room");
        };
      }
    };
    assertThat(stateOfNewMember()).isEqualTo("command");
  }

  @ParameterizedTest
  @CsvSource({"receive, 4, rows command", "read, 4, rows command", "read, 1000, command"})
  @DisplayName("the new member gets the rows, unless the transfer keeps failing")
  void transfers(String method, int failures, String expected) throws IOException {
    failingMethod = method;
    storeFailures.set(failures);
    assertThat(stateOfNewMember()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1000, 5000"})
  @DisplayName("a log that is whole only for the change feed never replaces the snapshot")
  @Tag("thorough")
  void longLog(long trailingEntries, long everyBytes) throws IOException {
    config = config.toBuilder()
        .snapshots(SnapshotPolicy.builder()
            .trailingEntries(trailingEntries)
            .everyBytes(everyBytes)
            .build())
        .build();
    command = "x".repeat(1000);
    failingMethod = "receive";
    storeFailures.set(5);
    assertThat(stateOfNewMember()).startsWith("rows x");
    assertThat(nodes.get(0).status().firstIndex()).isOne();
  }

  @Test
  @DisplayName("a server that refuses every snapshot becomes a voter before the change is given up")
  void refusingVoter() throws IOException {
    config = config.toBuilder()
        .electionTimeout(RaftConfig.builder().build().electionTimeout())
        .build();
    failingMethod = "receive";
    storeFailures.set(1000);
    var leader = start(A, first);
    leader.propose("command").join();
    start(B, new Journal());
    leader.change(change -> change.addVoter(B)).join();
    assertThat(leader.status().configuration().isVoter(B)).isTrue();
  }
}
