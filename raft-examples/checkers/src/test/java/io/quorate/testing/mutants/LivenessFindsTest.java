// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.ClassLocation;
import io.quorate.fixtures.Jvm;
import io.quorate.testing.ScenarioMain;
import io.quorate.testing.liveness.LivenessMain;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The search for lost liveness finds bugs that need several steps in a narrow order. */
@Tag("thorough")
@Tag("clockless")
class LivenessFindsTest {
  private static final Path MODULE =
      Path.of(System.getProperty("basedir", "."), "../../raft-core").toAbsolutePath();

  @ParameterizedTest
  @CsvSource({
    "removal-proves-no-commit, NO_LEADER, expect leader",
    "learner-gets-ahead, NO_LEADER, expect leader",
    "witness-breaks-its-promise, STALE_READ, expect not read"
  })
  @DisplayName("the search finds a mutant, and writes a scenario that fails with it")
  void finds(String name, String fault, String expectation, @TempDir Path scratch)
      throws Exception {
    Sources sources = new Sources(MODULE);
    List<Mutant> mutant =
        MutantTable.read(MODULE.resolve("src/test/resources/mutants.txt")).stream()
            .filter(each -> each.name().equals(name))
            .toList();
    Jvm jvm = Jvm.with("-ea")
        .classPath(
            sources.compile(mutant, scratch),
            sources.classPath(),
            ClassLocation.of(LivenessMain.class));

    assertThat(failure(jvm.running(LivenessMain.class, "1..200000", "--fail-fast"), scratch))
        .contains("FAILED " + fault);
    assertThat(failure(jvm.running(ScenarioMain.class, "target/liveness"), scratch))
        .contains(": " + expectation);
  }

  private static String failure(ProcessBuilder command, Path folder) throws Exception {
    Path log = Files.createTempFile(folder, "output", ".txt");
    try (ChildProcess process = ChildProcess.start(command.directory(folder.toFile()), log)) {
      assertThat(process.awaitExit(ChildProcess.NO_LIMIT)).as(process.output()).isOne();
      System.out.println(process.output());
      return process.output();
    }
  }
}
