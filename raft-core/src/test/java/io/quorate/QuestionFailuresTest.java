// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.model.Bytes;
import io.quorate.text.FailureReason;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Whose fault it is if a server cannot decode the question of a query. */
class QuestionFailuresTest {
  /** Stands for Jackson's exception of this name. */
  private static final class InvalidDefinitionException extends IOException {
    private static final long serialVersionUID = 1;
  }

  @Test
  void aFaultOfTheServicesClassesIsNoneOfTheQuestion() {
    assertThat(reasonAfter(new IOException("no JSON"))).isEqualTo(FailureReason.UNREADABLE);
    assertThat(reasonAfter(new InvalidDefinitionException())).isEqualTo(FailureReason.OTHER);
  }

  private static FailureReason reasonAfter(IOException failure) {
    Codec<Bytes> failing = Codec.of(bytes -> bytes, _ -> {
      throw new IllegalArgumentException(failure);
    });
    Query<Bytes, Bytes> query = new Query<>("q", failing, Codec.bytes());
    return RaftException.reasonOf(catchThrowable(() -> query.decode(Bytes.EMPTY)));
  }
}
