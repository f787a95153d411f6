// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.testing.Campaigns;
import io.quorate.testing.contract.ContractCheck;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@Tag("slow")
class MisbehavingApplicationsTest {
  /** The sample has every fifth row of the table. */
  private static final int STRIDE = Campaigns.size(5, 1);

  @TestFactory
  Stream<DynamicTest> surviveMisbehaviour() {
    List<ContractCheck> checks = MisbehavingApplications.checks(MemorySurroundings::new);
    return IntStream.range(0, checks.size())
        .filter(row -> row % STRIDE == 0)
        .mapToObj(checks::get)
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }

  @Test
  @DisplayName("a command for which apply throws on every server fails alone, even under load")
  void impossibleCommands() throws Exception {
    MisbehavingApplications.impossibleCommands(MemorySurroundings::new).body().run();
  }
}
