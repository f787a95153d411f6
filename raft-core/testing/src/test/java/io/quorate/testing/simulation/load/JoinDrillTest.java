// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JoinDrillTest {
  @ParameterizedTest
  @EnumSource(JoinDrill.Interruption.class)
  @DisplayName("a server that copies a long log learns of a removal only if there was one")
  void interrupted(JoinDrill.Interruption interruption) {
    for (int seed = 0; seed < (Boolean.getBoolean("quorate.thorough") ? 100 : 3); seed++) {
      new JoinDrill(seed, interruption).run();
    }
  }
}
