// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Campaigns;
import io.quorate.testing.modelcheck.ModelChecker.Result;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the sound core by complete searches. The sample ends the large ones early. */
@Tag("slow")
@Tag("clockless")
final class ModelCheckerTest {
  private static final long MAX_STATES = Campaigns.size(100_000L, Long.MAX_VALUE);

  @ParameterizedTest(name = "{0}")
  @DisplayName("the search finds no violation")
  @CsvSource({
    // Far fewer states would mean that the search misses some. More states are normal for a core
    // that can do more.
    "two, 2000000",
    "two-change, 70000",
    "three, 2000000",
    "reads, 40000",
    "reads-learner, 60000",
    "reads-crash, 110000",
  })
  @Tag("thorough")
  void finishes(String preset, long floor, TestReporter reporter) {
    Result result =
        new ModelChecker(BoundsReader.of(preset)).run(MAX_STATES, (depth, states, more) -> {});

    reporter.publishEntry(preset, String.valueOf(result));
    assertThat(result.counterexample()).isNull();
    assertThat(result.finished()).isEqualTo(floor < MAX_STATES);
    assertThat(result.states()).isGreaterThanOrEqualTo(Math.min(floor, MAX_STATES));
  }
}
