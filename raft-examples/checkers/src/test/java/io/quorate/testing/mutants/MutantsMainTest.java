// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the verdict on two mutants, of which only the scenarios have found the first. */
class MutantsMainTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  @TempDir
  Path module;

  @BeforeEach
  void saveOneResult() throws IOException {
    write("src/main/java/io/quorate/Rule.java", "right");
    write("src/test/resources/mutants.txt", mutant("found") + mutant("missed"));
    write("src/test/resources/mutant-results.txt", "missed ? missed . ?");
    new SavedResults(new Sources(module).target().resolve("results"))
        .save("found", Layer.SCENARIOS, "wrong", new SearchResult(true, "", 0, 0));
  }

  @Test
  @DisplayName("--only judges the named mutants alone, whichever layer has found them")
  void othersDoNotCount() throws Exception {
    assertThat(reportOnly("found")).isTrue();
    assertThat(printed.toString(UTF_8)).doesNotContain("NOT FOUND");
  }

  @Test
  @DisplayName("--only fails if no layer has found a named mutant")
  void namedMutantIsMissed() throws Exception {
    assertThat(reportOnly("found,missed")).isFalse();
    assertThat(printed.toString(UTF_8)).contains("NOT FOUND: missed");
  }

  @Test
  @DisplayName("--only refuses a name that is not in the table")
  void unknownName() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> reportOnly("found,fuond"))
        .withMessage("unknown mutant fuond");
  }

  @Test
  @DisplayName("--only writes the rows of the named mutants, and keeps the others")
  void updatesRows() throws Exception {
    reportOnly("found");
    assertThat(module.resolve("src/test/resources/mutant-results.txt"))
        .content()
        .containsIgnoringWhitespaces("missed ? missed . ?", "found found ? . ?");
  }

  private boolean reportOnly(String names) throws IOException, InterruptedException {
    return MutantsMain.run(
        List.of("--report", "--only", names), new PrintStream(printed, true, UTF_8), module);
  }

  private static String mutant(String name) {
    return name + "\n  rules E1\n  what a bug\n  file Rule.java\n  from right\n  to wrong\n";
  }

  private void write(String name, String text) throws IOException {
    Path file = module.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
