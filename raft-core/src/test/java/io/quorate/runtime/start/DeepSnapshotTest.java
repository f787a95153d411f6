// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server restores a snapshot that needs more stack than the restoring thread has. */
class DeepSnapshotTest {
  private static final NodeId A = NodeId.of("a");

  private final MemoryNetwork network = new MemoryNetwork();

  @TempDir
  private Path home;

  /** Numbers, each of which needs so many frames to be restored. */
  static class Depths implements StateMachine<String, String> {
    /** More frames than 8 MiB hold, even if they are compiled. */
    static final String DEEP = "1500000";

    final List<String> numbers = new ArrayList<>();
    final List<Thread> restorers = new CopyOnWriteArrayList<>();

    @Override
    public String apply(Entry<String> entry) {
      numbers.add(entry.command());
      return "";
    }

    @Override
    public Capture snapshot() {
      byte[] bytes = String.join(" ", numbers).getBytes(UTF_8);
      return out -> out.write(bytes);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      restorers.add(Thread.currentThread());
      numbers.clear();
      for (String number : new String(in.readAllBytes(), UTF_8).split(" ", -1)) {
        numbers.add("" + descend(Long.parseLong(number)));
      }
    }

    private static long descend(long frames) {
      return frames == 0 ? 0 : 1 + descend(frames - 1);
    }
  }

  /** Linked blocks, which Java's serialization writes recursively. */
  static final class Chain implements StateMachine<String, String> {
    record Block(Block previous, int number) implements Serializable {}

    Block last;

    @Override
    public String apply(Entry<String> entry) {
      for (int number = 1; number <= Integer.parseInt(entry.command()); number++) {
        last = new Block(last, number);
      }
      return "";
    }

    @Override
    public Capture snapshot() {
      var bytes = new ByteArrayOutputStream();
      try (var out = new ObjectOutputStream(bytes)) {
        out.writeObject(last);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return bytes::writeTo;
    }

    @Override
    public void restore(InputStream in) throws IOException {
      try {
        last = (Block) new ObjectInputStream(in).readObject();
      } catch (ClassNotFoundException e) {
        throw new IOException(e);
      }
    }
  }

  private RaftNode.Builder<String, String> builder(
      StateMachine<String, String> machine, NodeId id, String directory) {
    return RaftNode.builder(machine, Codec.utf8())
        .transport(network.transport(id))
        .dataDirectory(home.resolve(directory))
        .config(Steady.ALONE.toBuilder()
            .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(0).build())
            .build());
  }

  private RaftNode<String, String> start(StateMachine<String, String> machine) throws IOException {
    return builder(machine, A, "a").seeds(Map.of(A, "a")).start();
  }

  private void store(StateMachine<String, String> machine, String... commands) throws IOException {
    try (var node = start(machine)) {
      List.of(commands).forEach(command -> node.propose(command).join());
      node.snapshot().join();
    }
  }

  @Test
  void aStartRestoresTheChainThatTheLargeStackOfApplyHasWritten() throws IOException {
    store(new Chain(), "5000");

    Chain chain = new Chain();
    try (var node = start(chain)) {
      assertThat(node.read(() -> chain.last.number()).join()).isEqualTo(5000);
    }
  }

  @Test
  void aShallowSnapshotStaysOnTheCallersThread() throws IOException {
    store(new Depths(), "1");

    Depths depths = new Depths();
    start(depths).close();

    assertThat(depths.restorers).containsExactly(Thread.currentThread());
  }

  @Test
  void theSecondAttemptGetsTheWholeSnapshotAlsoIfTheErrorIsWrapped() throws IOException {
    store(new Depths(), "1", Depths.DEEP, "2");

    Depths wrapping = new Depths() {
      @Override
      public void restore(InputStream in) throws IOException {
        try (in) {
          super.restore(in);
        } catch (StackOverflowError e) {
          throw new IOException(new IllegalStateException(e));
        }
      }
    };
    start(wrapping).close();

    assertThat(wrapping.numbers).containsExactly("1", Depths.DEEP, "2");
    assertThat(wrapping.restorers).hasSize(2).startsWith(Thread.currentThread());
  }

  @Test
  void anotherFailureGetsNoSecondAttempt() throws IOException {
    store(new Depths(), "no-number");

    Depths depths = new Depths();
    assertThatThrownBy(() -> start(depths)).hasMessageContaining("NumberFormatException");
    assertThat(depths.restorers).hasSize(1);
  }

  @Test
  @Tag("slow")
  void anEndlessRecursionFailsTheStartWithItsCause() throws IOException {
    store(new Depths(), "-1");

    assertThatThrownBy(() -> start(new Depths()))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("cannot restore the snapshot", "StackOverflowError");
  }

  @Test
  void aCallerThatHoldsTheMonitorOfTheStateMachineDoesNotHang() throws IOException {
    store(new Depths(), Depths.DEEP);

    Depths locking = new Depths() {
      @Override
      public synchronized void restore(InputStream in) throws IOException {
        super.restore(in);
      }
    };
    synchronized (locking) {
      assertThatThrownBy(() -> start(locking)).isInstanceOf(StackOverflowError.class);
    }
  }

  @Test
  void aNewMemberInstallsItAndANewClusterRestoresItsBackup() throws IOException {
    store(new Depths(), "1", Depths.DEEP);
    NodeId b = NodeId.of("b");

    Depths installed = new Depths();
    try (var leader = start(new Depths());
        var learner = builder(installed, b, "b").join().start()) {
      Await.until(leader, () -> leader.status().firstIndex() > 1);
      leader.change(change -> change.addLearner(b, "b")).join();
      assertThat(learner.read(() -> List.copyOf(installed.numbers)).join())
          .containsExactly("1", Depths.DEEP);
      assertThat(installed.restorers).hasSize(2);
      leader.backup(home.resolve("backup")).join();
    }

    Recovery.restore(home.resolve("backup"), home.resolve("new"), A, Map.of(A, "a"));
    Depths restored = new Depths();
    builder(restored, A, "new").seeds(Map.of(A, "a")).start().close();
    assertThat(restored.numbers).containsExactly("1", Depths.DEEP);
  }
}
