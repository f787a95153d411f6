// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import io.quorate.cli.status.Availability;
import io.quorate.model.Finding;
import io.quorate.text.FindingKind.Trait;
import java.util.Locale;

/** How bad something is, the worst first. */
enum Level {
  BAD,
  UNKNOWN,
  WARN,
  INFO,
  GOOD;

  static Level of(Availability.State state) {
    return switch (state) {
      case DOWN, OVERLOADED -> BAD;
      case UNKNOWN -> UNKNOWN;
      case SERVING -> GOOD;
    };
  }

  static Level of(Finding finding) {
    return Trait.GRAVE.isOf(finding.kind()) ? BAD : WARN;
  }

  boolean isProblem() {
    return compareTo(INFO) < 0;
  }

  /** The scripts and the style sheet of the page use these names. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
