// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CommandFailedException;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.client.RetriedCommand;
import io.quorate.client.RetryState;
import io.quorate.model.Bytes;
import io.quorate.text.FailureReason;
import org.junit.jupiter.api.Test;

/** What a remote client makes of the failure of its command on a server. */
class ResponsesTest {
  @Test
  void aRefusalStillSaysThatItIsOne() {
    assertThat(inClient(CommandFailedException.ofRefusal("it needs version 2", null)))
        .hasMessageEndingWith("the command was refused: it needs version 2");
  }

  @Test
  void aRepeatDiffersFromAnotherLostResult() {
    assertThat(RaftException.reasonOf(inClient(OutcomeUnknownException.ofRepeat())))
        .isEqualTo(FailureReason.REPEAT);
    assertThat(RaftException.reasonOf(inClient(OutcomeUnknownException.ofLostResult(null))))
        .isEqualTo(FailureReason.OTHER);
  }

  private static RaftException inClient(RaftException onServer) {
    return new RetriedCommand(Bytes.EMPTY, new RetryState())
        .failure(Responses.responseTo(onServer));
  }
}
