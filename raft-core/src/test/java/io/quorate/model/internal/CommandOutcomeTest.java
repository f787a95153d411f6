// SPDX-License-Identifier: Apache-2.0
package io.quorate.model.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.model.Bytes;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class CommandOutcomeTest {
  @Test
  @DisplayName("an outcome survives the conversion to bytes and back")
  void bytes() {
    for (CommandOutcome outcome : new CommandOutcome[] {
      new CommandOutcome(7, true, "java.lang.IllegalStateException: ä"),
      new CommandOutcome(Long.MAX_VALUE, false, "")
    }) {
      assertThat(CommandOutcome.fromBytes(outcome.toBytes())).isEqualTo(outcome);
    }
    assertThat(new CommandOutcome(1, true, "x".repeat(100_000)).toBytes().size())
        .isLessThan(5_000);
  }

  @Test
  @DisplayName("incomplete bytes and the index 0 are refused")
  void damaged() {
    assertThatIllegalArgumentException().isThrownBy(() -> CommandOutcome.fromBytes(Bytes.EMPTY));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CommandOutcome.fromBytes(Bytes.wrap(new byte[9])));
  }
}
