// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.Health;
import io.quorate.model.Finding;
import io.quorate.text.FindingKind.Trait;
import java.util.function.Predicate;

/** Keeps findings from the clients whose CLI would exit with 1 for them. */
public final class Warnings {
  private Warnings() {}

  /**
   * Returns a health without the findings that preview 3 lacks, and with which a group still
   * serves.
   */
  public static Health removeFrom(Health health) {
    return without(health, Warnings::isWarning);
  }

  /**
   * Returns a health without the finding that stays on its server, because the tools of earlier
   * releases would exit with 1 for it.
   */
  public static Health removeLocal(Health health) {
    return without(health, finding -> Trait.LOCAL.isOf(finding.kind()));
  }

  /** Returns a health without the findings for which a client must ask. */
  public static Health removeUnasked(Health health) {
    return without(health, finding -> Trait.ON_REQUEST.isOf(finding.kind()));
  }

  private static Health without(Health health, Predicate<Finding> isLeftOut) {
    return new Health(
        health.live(),
        health.ready(),
        health.waitsFor(),
        health.findings().stream().filter(isLeftOut.negate()).toList());
  }

  private static boolean isWarning(Finding finding) {
    return Trait.ADVISORY.isOf(finding.kind()) || KeyTableFullFinding.isOnlyNear(finding);
  }
}
