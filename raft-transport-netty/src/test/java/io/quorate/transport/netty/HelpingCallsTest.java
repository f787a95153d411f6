// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.HelpingCalls;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class HelpingCallsTest {
  @Test
  @DisplayName("no class waits with a method that can run other tasks on its thread")
  void waitsRunNoOtherTasks() throws Exception {
    assertThat(HelpingCalls.inModuleOf(RaftClient.class)).isEmpty();
  }

  @Test
  @DisplayName("no refusal is a plain future, whose derived stages could run other tasks")
  void refusalsAreRequestFutures() throws Exception {
    assertThat(HelpingCalls.plainFailuresInModuleOf(RaftClient.class)).isEmpty();
  }
}
