// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.HelpingCalls;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SessionTest {
  @Test
  void nothingWaitsInAWayThatRunsOtherTasks() throws Exception {
    assertThat(HelpingCalls.inModuleOf(Structures.class)).isEmpty();
  }

  @Test
  @DisplayName("an interrupt that arrives while a blocking call checks its thread is kept")
  void keepsInterrupt() {
    VirtualProcess process = new VirtualProcess();
    process.isLibraryThread = () -> {
      Thread.currentThread().interrupt();
      return false;
    };

    process.session.requireUserThread();

    assertThat(Thread.interrupted()).isTrue();
  }
}
