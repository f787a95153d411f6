// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.runtime.SteppedServer;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A whole server, whose state machine needs a millisecond for each step of its snapshot. */
class PacedSnapshotsTest {
  private static final int STEPS = 4;
  private static final long STEP_NANOS = Duration.ofMillis(1).toNanos();

  private final SteppedServer server = new SteppedServer(
      MemoryLogStorage.create(), MemorySnapshotStore.create(), RaftConfig.DEFAULT, 1 << 30);
  private final RaftNode<String, String> node = server.lead(0, new Machine());
  private final RaftNode<String, String> other = server.lead(1, new Machine());

  PacedSnapshotsTest() throws IOException {}

  private final class Machine implements StateMachine<String, String> {
    @Override
    public String apply(Entry<String> entry) {
      return "";
    }

    @Override
    public Capture snapshot() {
      return out -> {
        for (int step = 0; step < STEPS; step++) {
          server.workers.stall(STEP_NANOS);
          out.write(new byte[PacedOutput.STEP_BYTES]);
        }
      };
    }
  }

  private long durationOfSnapshot() {
    long begin = server.workers.nanoTime();
    CompletableFuture<?> taken = node.snapshot();
    server.workers.runAll();
    assertThat(taken).isCompleted();
    return server.workers.nanoTime() - begin;
  }

  @Test
  @DisplayName("a snapshot yields only while some group of the server writes entries")
  void yieldsToOtherGroups() {
    server.workers.pass(Duration.ofSeconds(1).toNanos());
    assertThat(durationOfSnapshot()).isEqualTo(STEPS * STEP_NANOS);

    CompletableFuture<?> applied = other.propose("x");
    server.workers.runAll();
    assertThat(applied).isCompleted();
    assertThat(durationOfSnapshot()).isEqualTo(4 * STEPS * STEP_NANOS);
  }
}
