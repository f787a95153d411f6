// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.Health;
import io.quorate.model.Finding;
import java.util.function.Predicate;

/** The findings that preview 3 lacks, and with which a group still serves every request. */
public final class Warnings {
  private Warnings() {}

  /** Returns a health without these findings. */
  public static Health removeFrom(Health health) {
    return without(health, Warnings::isWarning);
  }

  /**
   * Returns a health without the finding that stays on its server, because the tools of earlier
   * releases would exit with 1 for it.
   */
  public static Health removeLocal(Health health) {
    return without(health, finding -> finding.kind().equals(NoExtensionsFinding.KIND));
  }

  private static Health without(Health health, Predicate<Finding> isLeftOut) {
    return new Health(
        health.live(),
        health.ready(),
        health.waitsFor(),
        health.findings().stream().filter(isLeftOut.negate()).toList());
  }

  private static boolean isWarning(Finding finding) {
    return finding.kind().equals(OldVersionFinding.KIND) || KeyTableFullFinding.isOnlyNear(finding);
  }
}
