// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CommandFailedException;
import io.quorate.OverloadedException;
import io.quorate.RaftException;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.text.FailureReason;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts in this test are those of preview 10. It goes with {@link Preview10Texts}. */
class Preview10TextsTest {
  private static final String NOT_APPLIED = "the state machine could not apply the command: ";

  @Test
  void theWordsThatItsClientsAndItsCliSearchForStay() throws IllegalAccessException {
    List<Object> phrases = new ArrayList<>();
    for (Field field : Preview10Texts.class.getFields()) {
      phrases.add(field.get(null));
    }
    assertThat(phrases)
        .containsExactlyInAnyOrder(
            "the servers have no ",
            "a response of ",
            " belongs to another cluster",
            "the certificate",
            "Start it, or check its network.",
            "Check its process, its disk and its network.",
            ").",
            "the command was applied, but the codec has refused its result: ");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      REFUSED | UNKNOWN_QUERY | java.lang.IllegalArgumentException: the servers have no query "q"
      FAILED  | OTHER         | java.lang.IllegalStateException: the servers have no seats
      FAILED  | UNREADABLE    | java.io.UncheckedIOException: com.fasterxml.jackson.core.JsonParseException: x
      FAILED  | UNREADABLE    | java.lang.NullPointerException: null is no call
      FAILED  | OTHER         | java.io.UncheckedIOException: com.fasterxml.jackson.databind.exc.InvalidDefinitionException: x
      DONE    | OTHER         | its idempotency key was used with another command
      """)
  void aTextOfItsServersGetsItsReason(Outcome outcome, FailureReason reason, String text) {
    ClientResponse read = read(outcome, text);

    assertThat(ReasonField.in(read)).isEqualTo(reason);
    assertThat(read.content().toUtf8()).isEqualTo(text);
  }

  @Test
  void aReusedKeyIsRecognized() {
    String message = NOT_APPLIED + "its idempotency key was used with another command";
    RaftException failure =
        new RetriedCommand(Bytes.EMPTY, new RetryState()).failure(read(Outcome.FAILED, message));

    assertThat(failure).hasMessage(message);
    assertThat(((CommandFailedException) failure).isKeyReused()).isTrue();
  }

  @Test
  void anUnknownOutcomeNeitherRepeatsItsBeginningNorAdvisesARetry() {
    assertThat(
            read(Outcome.UNKNOWN, "the command may or may not be applied: why").content())
        .isEqualTo(Bytes.utf8("why"));
    assertThat(read(Outcome.OVERLOADED, "n1 is busy: try again later").content().toUtf8())
        .isEqualTo(new OverloadedException("n1 is busy").detail())
        .isEqualTo("n1 is busy");
  }

  private static ClientResponse read(Outcome outcome, String text) {
    return Preview10Texts.read(ClientResponse.of(outcome, text));
  }
}
