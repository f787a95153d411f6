// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.testing.contract.ContractCheck;
import io.quorate.testing.misbehaviour.MisbehavingApplications;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Applications that misbehave, with a real network and real disks. */
@Tag("slow")
class MisbehavingApplicationsTest {
  /** The sample has every fifth row of the table. */
  private static final int STRIDE = Boolean.getBoolean("quorate.thorough") ? 1 : 5;

  @TempDir
  Path directory;

  @TestFactory
  @Tag("thorough")
  Stream<DynamicTest> surviveMisbehaviour() {
    List<ContractCheck> checks =
        MisbehavingApplications.checks(() -> new RealSurroundings(directory));
    return IntStream.range(0, checks.size())
        .filter(row -> row % STRIDE == 0)
        .mapToObj(checks::get)
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }

  @Test
  @DisplayName("a command for which apply throws on every server fails alone, even under load")
  void impossibleCommands() throws Exception {
    MisbehavingApplications.impossibleCommands(() -> new RealSurroundings(directory))
        .body()
        .run();
  }
}
