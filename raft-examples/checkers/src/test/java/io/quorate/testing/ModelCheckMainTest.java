// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Output and exit codes of {@link ModelCheckMain}. Other tests check that it finds bugs. */
final class ModelCheckMainTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

  @Test
  @DisplayName("a search without a violation prints its size, and the exit code is 0")
  void finished() {
    assertThat(run("--nodes", "2", "--terms", "1")).isZero();
    assertThat(text(out))
        .contains("2 nodes, terms up to 1", "depth   0: ", "distinct states", "finished");
  }

  @Test
  @DisplayName("an option overrides the preset")
  void preset() {
    assertThat(run("two", "--terms", "1", "--pre-vote")).isZero();
    assertThat(text(out)).contains("2 nodes, terms up to 1, command ×1", "pre-vote");
  }

  @Test
  @DisplayName("a search ends at its limit, and the exit code is 0")
  void limit() {
    assertThat(run("three", "--limit", "1000")).isZero();
    assertThat(text(out)).contains("limit reached").doesNotContain("finished");
  }

  @Test
  @DisplayName("wrong arguments print the reason and the usage, and the exit code is 2")
  void usage() {
    for (List<String> wrong : List.of(
        List.<String>of(),
        List.of("--nodes"),
        List.of("--nodes", "many"),
        List.of("--nodes", "9"),
        List.of("four"),
        List.of("--logs", "1/2/-/3"))) {
      errors.reset();
      assertThat(run(wrong.toArray(String[]::new))).as("%s", wrong).isEqualTo(2);
      assertThat(text(errors)).contains("usage: ModelCheckMain", "presets:");
    }
  }

  private int run(String... arguments) {
    return ModelCheckMain.run(
        List.of(arguments),
        new PrintStream(out, true, StandardCharsets.UTF_8),
        new PrintStream(errors, true, StandardCharsets.UTF_8));
  }

  private static String text(ByteArrayOutputStream stream) {
    return stream.toString(StandardCharsets.UTF_8);
  }
}
