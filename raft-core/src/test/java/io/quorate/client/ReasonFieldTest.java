// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.text.FailureReason;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReasonFieldTest {

  @Test
  @DisplayName("the codes of the reasons are frozen, and the text beside them decides nothing")
  void codes() {
    List<String> frozen = List.of(
        "OTHER",
        "LAGGING",
        "TOO_LARGE",
        "NO_ROOM_FOR_SIZE",
        "KEYS_OFF",
        "KEYS_FULL",
        "NOT_STRUCTURES",
        "KEY_REUSED",
        "REPEAT",
        "UNKNOWN_QUERY",
        "UNREADABLE",
        "OTHER_CLUSTER");
    for (FailureReason reason : FailureReason.values()) {
      ClientResponse read = ClientResponse.fromBytes(
          ReasonField.refusal(Outcome.FAILED, reason, "any text", 7).toBytes());
      assertThat(ReasonField.in(read)).isEqualTo(reason);
      assertThat(ReasonField.millisIn(read)).isEqualTo(7);
      assertThat(read.fields().get(41).toByteArray())
          .containsExactly(frozen.indexOf(reason.name()), 0, 0, 0, 0, 0, 0, 0, 7);
    }
  }
}
