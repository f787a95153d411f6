// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.OverloadedException;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.core.api.Backlog;
import io.quorate.model.NodeId;
import io.quorate.runtime.request.FollowerRejections;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers that remote clients get from a server with a backlog. */
class BacklogOutcomesTest {
  @ParameterizedTest
  @CsvSource({"true, false, TRY_AGAIN", "true, true, TRY_AGAIN", "false, false, OVERLOADED"})
  @DisplayName("a server that lags sends its clients away, and one of many slow ones does not")
  void outcome(boolean isLagging, boolean isRestoring, Outcome expected) {
    OverloadedException refusal =
        FollowerRejections.refusal(NodeId.of("a"), new Backlog(9, 9, isLagging, isRestoring));
    assertThat(Responses.responseTo(refusal).outcome()).isEqualTo(expected);
    assertThat(
            Responses.responseTo(new OverloadedException(refusal.getMessage())).outcome())
        .as("the text alone decides nothing")
        .isEqualTo(Outcome.OVERLOADED);
  }
}
