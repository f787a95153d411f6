// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.HelpingCalls;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class HelpingCallsTest {
  @Test
  @DisplayName("no class waits with a method that can run other tasks on its thread")
  void waitsRunNoOtherTasks() throws Exception {
    // The first two call join and get only on futures that are done. The last waits for a channel.
    assertThat(HelpingCalls.inModuleOf(RaftNode.class))
        .containsOnlyKeys(
            "io.quorate.concurrent.Waits",
            "io.quorate.concurrent.RequestFuture",
            "io.quorate.log.files.ChannelFile");
  }

  @Test
  @DisplayName("no refusal is a plain future, whose derived stages could run other tasks")
  void refusalsAreRequestFutures() throws Exception {
    assertThat(HelpingCalls.plainFailuresInModuleOf(RaftNode.class)).isEmpty();
  }
}
