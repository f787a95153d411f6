// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.HelpingCalls;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class HelpingCallsTest {
  @Test
  @DisplayName("no class waits with a method that can run other tasks on its thread")
  void waitsRunNoOtherTasks() throws Exception {
    // In virtual time, only futures that are done are joined. SimulationMain waits for FutureTasks.
    assertThat(HelpingCalls.inModuleOf(TestCluster.class).keySet())
        .filteredOn(name -> !name.startsWith("io.quorate.testing.simulation."))
        .isSubsetOf(
            "io.quorate.testing.SimulationMain",
            "io.quorate.testing.TestCluster",
            "io.quorate.testing.VirtualFuture");
  }
}
