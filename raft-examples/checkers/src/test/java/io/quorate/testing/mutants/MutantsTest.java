// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Searches for all mutants, which takes about an hour. The test runs only if {@code -Dmutants} is
 * set, to {@code all} or to options of {@link MutantsMain}.
 */
class MutantsTest {
  @Test
  @EnabledIfSystemProperty(named = "mutants", matches = ".+")
  @DisplayName("at least one layer finds each mutant, and the simulation alone finds 80 %")
  void everyMutantIsFound() throws IOException, InterruptedException {
    String options = System.getProperty("mutants", "all");
    List<String> arguments = options.equals("all") ? List.of() : List.of(options.split(" "));
    Path library = Path.of(System.getProperty("basedir", "."), "../../raft-core");
    assertThat(MutantsMain.run(arguments, System.out, library))
        .as("the tests find enough mutants")
        .isTrue();
  }
}
