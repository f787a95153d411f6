// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.runtime.SteppedServer;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Groups of one server that start together and get one command each in every step. */
class StaggeredSnapshotsTest {
  private static final int GROUPS = 5;
  private static final int LIMIT_STEPS = 100;
  private static final Duration STEP = Duration.ofMillis(10);
  private static final String COMMAND = "x".repeat(10_000);

  private int step;
  private int stateBytes = 1;

  /** Records the steps in which its snapshots are taken. */
  private final class Recorder implements StateMachine<String, String> {
    private final List<Integer> snapshotSteps = new ArrayList<>();

    @Override
    public String apply(Entry<String> entry) {
      return "";
    }

    @Override
    public Capture snapshot() {
      snapshotSteps.add(step);
      return out -> out.write(new byte[stateBytes]);
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException("no test restores this state");
    }
  }

  static Stream<SnapshotPolicy.Builder> limits() {
    SnapshotPolicy none = SnapshotPolicy.ON_DEMAND;
    return Stream.of(
        none.toBuilder().everyEntries(LIMIT_STEPS),
        none.toBuilder().everyBytes((long) LIMIT_STEPS * COMMAND.length()),
        none.toBuilder().every(STEP.multipliedBy(LIMIT_STEPS)));
  }

  @ParameterizedTest(name = "limit {index}")
  @MethodSource("limits")
  @DisplayName("groups with equal load take snapshots at different times, within the limit (S23)")
  void staggered(SnapshotPolicy.Builder limit) throws IOException {
    RaftConfig config = RaftConfig.builder().snapshots(limit.build()).build();
    SteppedServer server =
        new SteppedServer(MemoryLogStorage.create(), MemorySnapshotStore.create(), config, 1 << 30);
    List<Recorder> recorders = Stream.generate(Recorder::new).limit(GROUPS).toList();
    List<RaftNode<String, String>> nodes = new ArrayList<>();
    for (Recorder recorder : recorders) {
      nodes.add(server.lead(nodes.size(), recorder));
    }

    for (step = 1; step <= 2 * LIMIT_STEPS; step++) {
      List<? extends CompletableFuture<?>> results =
          nodes.stream().map(node -> node.propose(COMMAND)).toList();
      server.workers.pass(STEP.toNanos());
      assertThat(results).allMatch(result -> result.isDone() && !result.isCompletedExceptionally());
    }

    assertThat(recorders.stream().flatMap(recorder -> recorder.snapshotSteps.stream()))
        .doesNotHaveDuplicates();
    for (Recorder recorder : recorders) {
      List<Integer> steps = recorder.snapshotSteps;
      assertThat(steps).hasSize(2);
      assertThat(List.of(steps.get(0), steps.get(1) - steps.get(0)))
          .allSatisfy(gap -> assertThat(gap).isBetween(LIMIT_STEPS * 3 / 4, LIMIT_STEPS));
    }
  }

  @Test
  @DisplayName("an adaptive server waits for the size of its stored snapshot")
  void adaptsToTheStore() throws IOException {
    SnapshotPolicy policy =
        SnapshotPolicy.builder().everyEntries(10).adaptive(true).build();
    RaftConfig config = RaftConfig.builder().snapshots(policy).build();
    SteppedServer server =
        new SteppedServer(MemoryLogStorage.create(), MemorySnapshotStore.create(), config, 1 << 30);
    stateBytes = 45 * COMMAND.length();
    Recorder recorder = new Recorder();
    RaftNode<String, String> node = server.lead(0, recorder);

    for (step = 1; step <= LIMIT_STEPS; step++) {
      CompletableFuture<?> result = node.propose(COMMAND);
      server.workers.runAll();
      assertThat(result).isCompleted();
    }

    List<Integer> steps = recorder.snapshotSteps;
    assertThat(steps).hasSize(3);
    assertThat(steps.get(2) - steps.get(1)).isEqualTo(40);
  }
}
