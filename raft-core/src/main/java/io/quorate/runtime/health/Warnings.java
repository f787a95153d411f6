// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.Health;
import io.quorate.model.Finding;

/** The findings that preview 3 lacks, and with which a group still serves every request. */
public final class Warnings {
  private Warnings() {}

  /** Returns a health without these findings. */
  public static Health removeFrom(Health health) {
    return new Health(
        health.live(),
        health.ready(),
        health.waitsFor(),
        health.findings().stream().filter(finding -> !isWarning(finding)).toList());
  }

  private static boolean isWarning(Finding finding) {
    return finding.kind().equals(OldVersionFinding.KIND) || KeyTableFullFinding.isOnlyNear(finding);
  }
}
