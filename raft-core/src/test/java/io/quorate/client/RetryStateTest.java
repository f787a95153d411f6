// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientResponse.Outcome;
import org.junit.jupiter.api.DisplayName;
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
}
