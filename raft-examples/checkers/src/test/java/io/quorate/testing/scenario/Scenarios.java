// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.testing.scenario.syntax.SyntaxException;
import java.util.List;

/** Plays scenarios for tests. */
final class Scenarios {
  private Scenarios() {}

  /** Requires that the scenario passes, with late disks and without. */
  static void passes(String source) {
    for (boolean late : List.of(false, true)) {
      assertThat(play(source, late)).as(disks(late)).isEqualTo(passed());
    }
  }

  /**
   * Requires that the scenario fails in its last line, with late disks and without.
   *
   * @param reason a part of the expected message
   */
  static void fails(String source, String reason) {
    for (boolean late : List.of(false, true)) {
      ScenarioResult result = play(source, late);
      if (!(result instanceof ScenarioResult.Failed failed)) {
        fail("the scenario passes " + disks(late) + ":\n" + source);
        return;
      }
      assertThat(failed.line() + ": " + failed.reason())
          .as(source)
          .startsWith(source.stripTrailing().lines().count() + ": ")
          .contains(reason);
    }
  }

  private static String disks(boolean late) {
    return late ? "with late disks" : "with prompt disks";
  }

  static ScenarioResult play(String source, boolean late) {
    try {
      return Scenario.parse(source.lines().toList()).play(late);
    } catch (SyntaxException e) {
      throw new AssertionError(e.line() + ":" + e.column() + ": " + e.getMessage(), e);
    }
  }

  static ScenarioResult passed() {
    return new ScenarioResult.Passed();
  }
}
