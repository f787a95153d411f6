// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.TimedStateMachine;
import io.quorate.model.Bytes;
import io.quorate.testing.Simulation;
import io.quorate.testing.SimulationReport;
import io.quorate.testing.Workload;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands that throw after a change, under faults. {@code -Dundo.seeds=200} runs longer. */
@Tag("slow")
class UndoSimulationTest {
  private record Members<M extends StateMachine<TypedCommand<Club, ?>, Bytes>>(
      Supplier<M> machines, Function<M, TypedStateMachine<Club>> typed)
      implements Workload<TypedCommand<Club, ?>, Bytes, M> {
    @Override
    public M stateMachine() {
      return machines.get();
    }

    @Override
    public Codec<TypedCommand<Club, ?>> codec() {
      return Club.SERVICE.commandCodec();
    }

    @Override
    public TypedCommand<Club, ?> command(RandomGenerator random, long number) {
      var command = UndoProperties.command(new Random(random.nextLong()), 50);
      return command.steps().contains(Club.Step.REFUSE) ? command(random, number) : command;
    }

    @Override
    public Object digest(M machine) {
      return typed.apply(machine).answer(new Club.Everything());
    }

    SimulationReport simulate() {
      var report = Simulation.of(this).seeds(1, Long.getLong("undo.seeds", 3)).run();
      System.out.println(report.runs() + " runs, " + report.failures().size() + " failures");
      return report;
    }
  }

  /** Hides the state machine from the check of each call, which ends a run at its first report. */
  private record Unchecked(TypedStateMachine<Club> typed)
      implements TimedStateMachine<TypedCommand<Club, ?>, Bytes> {
    @Override
    public Bytes apply(Entry<TypedCommand<Club, ?>> entry) {
      return typed.apply(entry);
    }

    @Override
    public boolean isFaultOfServer(Exception failure) {
      return typed.isFaultOfServer(failure);
    }

    @Override
    public long digest() {
      return typed.digest();
    }

    @Override
    public @Nullable Instant nextDeadline() {
      return typed.nextDeadline();
    }

    @Override
    public void onTime(Instant now) {
      typed.onTime(now);
    }

    @Override
    public Capture snapshot() {
      return typed.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      typed.restore(in);
    }
  }

  @Test
  void theSimulationReportsTheCommands() {
    assertThat(new Members<>(Club.SERVICE::newStateMachine, machine -> machine)
            .simulate()
            .failures())
        .isNotEmpty()
        .allSatisfy(failure ->
            assertThat(failure.what()).contains("Steps changes the state before it throws"));
  }

  @Test
  void nothingElseGoesWrong() {
    new Members<>(() -> new Unchecked(Club.SERVICE.newStateMachine()), Unchecked::typed)
        .simulate()
        .requireNoFailures();
  }

  /** In this run, a server leaves out a command before any server has reached its outcome. */
  @Test
  void aNoOpInPlaceOfAFailedCommandIsTheSameEntry() {
    Simulation.of(
            new Members<>(() -> new Unchecked(Club.SERVICE.newStateMachine()), Unchecked::typed))
        .seeds(11, 11)
        .run()
        .requireNoFailures();
  }
}
