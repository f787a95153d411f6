// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.HelpingCalls;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class HelpingCallsTest {
  @Test
  @DisplayName("no class waits with a method that can run other tasks on its thread")
  void waitsRunNoOtherTasks() throws Exception {
    assertThat(HelpingCalls.inModuleOf(SqliteStateMachine.class)).isEmpty();
  }
}
