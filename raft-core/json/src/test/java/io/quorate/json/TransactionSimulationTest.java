// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.testing.Simulation;
import io.quorate.testing.Workload;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Commands that refuse or throw after changes, under faults. {@code -Ddepot.seeds=200} runs longer.
 */
@Tag("slow")
class TransactionSimulationTest
    implements Workload<TypedCommand<Depot, ?>, Bytes, TypedStateMachine<Depot>> {
  @Override
  public TypedStateMachine<Depot> stateMachine() {
    return Depot.SERVICE.newStateMachine();
  }

  @Override
  public Codec<TypedCommand<Depot, ?>> codec() {
    return Depot.SERVICE.commandCodec();
  }

  @Override
  public TypedCommand<Depot, ?> command(RandomGenerator random, long number) {
    return Depot.Run.draw(random);
  }

  @Override
  public Object digest(TypedStateMachine<Depot> machine) {
    return machine.answer(new Depot.Look(true));
  }

  @Test
  @Tag("thorough")
  void noServerDiverges() {
    Simulation.of(this).seeds(1, Long.getLong("depot.seeds", 3)).run().requireNoFailures();
  }
}
