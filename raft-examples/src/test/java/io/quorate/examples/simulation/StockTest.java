// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.RaftException;
import io.quorate.examples.simulation.Stock.Add;
import io.quorate.examples.simulation.Stock.Units;
import io.quorate.json.Caller;
import io.quorate.json.TypedTests;
import org.junit.jupiter.api.Test;

class StockTest {
  @Test
  void onlyTheMajorityAddsUnits() {
    try (var cluster = TypedTests.start(3, 42, Stock.SERVICE)) {
      Caller<Stock> cutOff = TypedTests.caller(cluster); // on the present leader
      cluster.isolate(cluster.leader());
      var lost = cutOff.call(new Add(5));
      assertThat(TypedTests.caller(cluster).blocking().call(new Add(2))).isEqualTo(2);
      assertThatThrownBy(() -> cluster.await(lost)).isInstanceOf(RaftException.class);

      cluster.heal();
      cluster.servers().forEach(cluster::crash);
      cluster.servers().forEach(cluster::restart);
      assertThat(TypedTests.caller(cluster).blocking().query(new Units())).isEqualTo(2);
      assertThat(cluster.checkStateMachine()).isEmpty();
    }
  }
}
