// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.simulation;

import static io.quorate.examples.CodeBlocks.codeOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.CodeBlocks;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Checks that the testing guide shows code of this package, which compiles and runs. */
class TestingGuideTest {
  private static final String PACKAGE = "java/io/quorate/examples/simulation/";

  @Test
  void theGuideShowsThePresentTests() throws IOException {
    assertThat(CodeBlocks.shownBy("docs/use/testing.md"))
        .containsExactly(
            codeOf("src/test/" + PACKAGE + "StockTest.java"),
            codeOf("src/test/" + PACKAGE + "LockFailoverTest.java"),
            codeOf("src/test/" + PACKAGE + "StockSimulationTest.java"));
  }
}
