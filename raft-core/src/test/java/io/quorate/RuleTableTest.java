// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RuleTableTest {
  private static final Path ROOT = Path.of(System.getProperty("basedir", "."), "..");

  @Test
  @DisplayName("a scenario or a test names every rule that is not exempt")
  void noHoles() throws IOException {
    RuleTable table = RuleTable.of(ROOT);
    Files.writeString(ROOT.resolve("raft-core/target/rules.txt"), table.toString());

    assertThat(table.size()).isGreaterThan(200);
    assertThat(table.holes()).as("rules that nothing names").isEmpty();
  }
}
