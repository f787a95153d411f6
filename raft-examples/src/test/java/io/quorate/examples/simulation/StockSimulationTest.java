// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.simulation;

import io.quorate.Codec;
import io.quorate.examples.simulation.Stock.Add;
import io.quorate.json.TypedCommand;
import io.quorate.json.TypedStateMachine;
import io.quorate.model.Bytes;
import io.quorate.testing.Simulation;
import io.quorate.testing.Workload;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class StockSimulationTest {
  record Deliveries() implements Workload<TypedCommand<Stock, ?>, Bytes, TypedStateMachine<Stock>> {
    @Override
    public TypedStateMachine<Stock> stateMachine() {
      return Stock.SERVICE.newStateMachine();
    }

    @Override
    public Codec<TypedCommand<Stock, ?>> codec() {
      return Stock.SERVICE.commandCodec();
    }

    @Override
    public TypedCommand<Stock, ?> command(RandomGenerator random, long number) {
      return new Add(random.nextInt(100));
    }
  }

  @Test
  void allServersHaveTheSameUnits() {
    Simulation.of(new Deliveries()).seeds(1, 3).run().requireNoFailures();
  }
}
