// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.runtime.SteppedServer;
import io.quorate.runtime.pace.PacedOutput;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A whole server, whose state machine needs a millisecond for each step of its snapshot. */
class PacedSnapshotsTest {
  private static final int STEPS = 4;
  private static final long STEP_NANOS = Duration.ofMillis(1).toNanos();
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .snapshots(SnapshotPolicy.builder().everyBytes(3000).build())
      .build();

  private final FaultyStorage storage = FaultyStorage.over(MemoryLogStorage.create());
  private final SteppedServer server =
      new SteppedServer(storage, MemorySnapshotStore.create(), CONFIG, 1 << 30);
  private final RaftNode<String, String> node = server.lead(0, new Machine());
  private Runnable whileWriting = () -> {};

  PacedSnapshotsTest() throws IOException {}

  private final class Machine implements StateMachine<String, String> {
    @Override
    public String apply(Entry<String> entry) {
      if (entry.command().equals("fail")) {
        throw new IllegalStateException("refused");
      }
      return "";
    }

    @Override
    public Capture snapshot() {
      return out -> {
        whileWriting.run();
        for (int step = 0; step < STEPS; step++) {
          server.workers.stall(STEP_NANOS);
          out.write(new byte[PacedOutput.STEP_BYTES]);
        }
      };
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException("no test restores this state");
    }
  }

  /** Runs a command. Every third one is followed by a snapshot. */
  private void write() {
    CompletableFuture<?> applied = node.propose("x".repeat(1000));
    server.workers.runAll();
    assertThat(applied).isCompleted();
  }

  private long durationOfDueSnapshot() {
    write();
    write();
    long begin = server.workers.nanoTime();
    write();
    return server.workers.nanoTime() - begin;
  }

  @Test
  @DisplayName("a snapshot yields to the log, also after one that was requested")
  void yields() {
    CompletableFuture<?> taken = node.snapshot();
    server.workers.runAll();
    assertThat(taken).isCompleted();
    server.workers.pass(Duration.ofSeconds(1).toNanos());

    assertThat(durationOfDueSnapshot()).isEqualTo(4 * STEPS * STEP_NANOS);
  }

  @Test
  @DisplayName("a request ends the pauses of the snapshot before it, and its own has none")
  void requested() {
    List<CompletableFuture<?>> taken = new ArrayList<>();
    whileWriting = () -> {
      whileWriting = () -> {};
      taken.add(node.snapshot());
      server.workers.runAll();
    };

    assertThat(durationOfDueSnapshot()).isEqualTo(2 * STEPS * STEP_NANOS);
    assertThat(taken.get(0)).isCompleted();
  }

  @Test
  @DisplayName("a request ends the pauses of other groups, whose snapshots may occupy all threads")
  void requestedByOtherGroup() throws IOException {
    RaftNode<String, String> other = server.lead(1, new Machine());
    whileWriting = () -> {
      whileWriting = () -> {};
      var _ = other.snapshot();
      while (server.workers.run("loop 1") || server.workers.run("apply 1")) {
        // The request reaches the queue of the writers, but no thread takes it.
      }
    };

    assertThat(durationOfDueSnapshot()).isEqualTo(2 * STEPS * STEP_NANOS);
    assertThat(durationOfDueSnapshot()).isEqualTo(4 * STEPS * STEP_NANOS);
  }

  @Test
  @DisplayName("a request that waits for the outcome of a failed command ends no pauses")
  void requestBehindFailedCommand() throws IOException {
    RaftNode<String, String> other = server.lead(1, new Machine());
    server.workers.hold("apply 1");
    CompletableFuture<?> taken = other.snapshot();
    server.workers.runAll();
    CompletableFuture<?> failed = other.propose("fail");
    server.workers.runAll();
    server.workers.hold("loop 1");
    server.workers.release("apply 1");
    server.workers.runAll();

    assertThat(durationOfDueSnapshot()).isEqualTo(4 * STEPS * STEP_NANOS);
    assertThat(failed).isNotDone();
    assertThat(taken).isNotDone();
  }

  @Test
  @DisplayName("a snapshot does not pause on a disk that is short of space")
  void shortOfSpace() {
    durationOfDueSnapshot();
    storage.setSpareBytes(STEPS * PacedOutput.STEP_BYTES);
    server.workers.pass(Duration.ofSeconds(2).toNanos());

    assertThat(durationOfDueSnapshot()).isEqualTo(STEPS * STEP_NANOS);
  }

  @Test
  @DisplayName("the log is stretched only while the disk has room for the snapshots of all groups")
  void stretchNeedsRoom() throws IOException {
    SnapshotPolicy policy = CONFIG.snapshots().toBuilder().adaptive(true).build();
    FaultyStorage disk = FaultyStorage.over(MemoryLogStorage.create());
    disk.setSpareBytes(3L * STEPS * PacedOutput.STEP_BYTES);
    SteppedServer adaptive = new SteppedServer(
        disk,
        MemorySnapshotStore.create(),
        RaftConfig.builder().snapshots(policy).build(),
        1 << 30);
    AtomicInteger snapshots = new AtomicInteger();
    whileWriting = snapshots::incrementAndGet;
    RaftNode<String, String> first = adaptive.lead(0, new Machine());
    RaftNode<String, String> second = adaptive.lead(1, new Machine());
    Runnable twiceTheLimit = () -> {
      var _ = first.propose("x".repeat(6000));
      adaptive.workers.pass(Duration.ofSeconds(2).toNanos());
    };
    twiceTheLimit.run();
    twiceTheLimit.run();
    assertThat(snapshots).as("room for one group").hasValue(1);

    var _ = second.snapshot();
    adaptive.workers.runAll();
    assertThat(snapshots).hasValue(2);
    CompletableFuture<?> applied = first.propose("x");
    adaptive.workers.runAll();
    assertThat(applied).isCompleted();
    assertThat(snapshots).as("no room for two groups").hasValue(3);
  }
}
