// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runs on the correct code, which must pass before a search begins. */
class MutantSearchTest {
  @TempDir
  Path scratch;

  private static MutantSearch searchIn(Sources sources) {
    return new MutantSearch(sources, new SearchBudget(sources.scenarios(), 1));
  }

  @Test
  @Tag("thorough")
  void theUnitTestsPassOnTheClassPathOfASearch() throws Exception {
    Sources sources = new Sources(Path.of(System.getProperty("basedir", "."), "../../raft-core"));

    SearchResult result = searchIn(sources).run(Layer.UNIT_TESTS, sources.classPath(), scratch);

    assertThat(result.found()).as(result.how()).isFalse();
  }

  @Test
  void aFalseAlarmIsCheckedAgain() throws Exception {
    Sources empty = new Sources(scratch.resolve("raft-core"));
    Files.createDirectories(empty.scenarios());
    Files.createDirectories(scratch.resolve("raft-core/src/main/java/io/quorate"));
    Files.createDirectories(scratch.resolve("raft-core/testing/src/main/java"));
    Files.createDirectories(scratch.resolve("raft-examples/checkers/src/main/java"));
    new SavedResults(empty.target().resolve("results"))
        .save("nothing", Layer.UNIT_TESTS, "", new SearchResult(true, "saved", 0, 0));

    // The module has no classes, so a new run fails at once.
    assertThat(searchIn(empty).runWithoutMutant(Layer.UNIT_TESTS).how())
        .contains("ClassNotFoundException");
  }
}
