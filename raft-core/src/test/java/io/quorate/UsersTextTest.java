// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class UsersTextTest {
  private static final String TEXT = "a\033[2J\u009b\u202eb\nERROR forged";

  @Test
  @DisplayName("the description of an exception is one printable line")
  void description() {
    assertThat(Failures.describe(new IOException(TEXT)))
        .isEqualTo("java.io.IOException: a?[2J??b ERROR forged");
  }

  @Test
  @DisplayName("the health is printable, also if a transport or an older server wrote it")
  void health() {
    Finding finding = new Finding("own", NodeId.of("n1"), TEXT, TEXT);
    assertThat(new Health(true, false, TEXT, List.of(finding)).toString())
        .doesNotContain("\033", "\u009b", "\u202e")
        .hasLineCount(2);
  }

  @Test
  @DisplayName("the arguments of a log line are printable")
  void logLine() {
    List<String> lines = new ArrayList<>();
    SafeLogger.redirect(lines::add, () -> SafeLogger.limited(getClass()).warn("got {}", TEXT));
    assertThat(lines).containsExactly("WARN got a?[2J??b?ERROR forged");
  }
}
