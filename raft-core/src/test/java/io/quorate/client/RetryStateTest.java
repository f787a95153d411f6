// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.text.LegacyPhrases;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RetryStateTest {
  @ParameterizedTest
  @EnumSource(names = {"DONE", "DONE_WITH_NULL", "RESULT_LOST"})
  @DisplayName("a client without memory for the answer never denies that a command was applied")
  void givesUpAfterAnswer(Outcome outcome) {
    RetryState retries = new RetryState();
    retries.onSent();
    retries.onAnswer(outcome);

    assertThat(retries.failureOfWrite("late").mayHaveApplied()).isTrue();
  }

  @Test
  @DisplayName("an unknown outcome drops the advice to retry, and keeps the other advice whole")
  void keepsOtherAdvice() {
    RetryState retries = new RetryState();
    assertThat(retries.failureOfWrite(LegacyPhrases.KEYS_FULL))
        .hasMessageEndingWith(LegacyPhrases.KEYS_FULL);

    retries.onLost();
    assertThat(retries.failureOfWrite(LegacyPhrases.KEYS_FULL))
        .hasMessageEndingWith("keys as it may: raise maxKeys");
  }
}
