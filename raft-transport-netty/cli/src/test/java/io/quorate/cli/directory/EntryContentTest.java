// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.LogEntry;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.model.internal.CommandOutcome.FailedTimer;
import org.junit.jupiter.api.Test;

class EntryContentTest {
  private static String textOf(FailedTimer timer) {
    CommandOutcome outcome = new CommandOutcome(7, true, "no account", timer);
    return EntryContent.forPeople(new LogEntry(9, 1, outcome.kind(), outcome.toBytes()));
  }

  @Test
  void theOutcomeOfATimerNamesItsCallAndItsException() {
    assertThat(textOf(new FailedTimer(0, "no policy", false)))
        .isEqualTo("call 1 of the timer before entry 7 counts as failed: no policy");
    assertThat(textOf(new FailedTimer(2, "no policy", true)))
        .isEqualTo("call 3 of the timer before entry 7 and its command count as failed: no policy");
  }
}
