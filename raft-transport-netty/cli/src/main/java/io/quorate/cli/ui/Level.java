// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import io.quorate.cli.status.Availability;
import io.quorate.model.Finding;
import java.util.Locale;
import java.util.Set;

/** How bad something is, the worst first. */
enum Level {
  BAD,
  UNKNOWN,
  WARN,
  INFO,
  GOOD;

  /** Findings that endanger data, or that stop a server's work. */
  private static final Set<String> GRAVE = Set.of(
      "two-clusters",
      "state-differs",
      "majority-lost",
      "files-gone",
      "undecided-command",
      "stopped",
      "disk-full",
      "state-machine",
      "no-commit",
      "no-leader");

  static Level of(Availability.State state) {
    return switch (state) {
      case DOWN, OVERLOADED -> BAD;
      case UNKNOWN -> UNKNOWN;
      case SERVING -> GOOD;
    };
  }

  static Level of(Finding finding) {
    if (finding.kind().equals("old-version")) {
      return INFO;
    }
    return GRAVE.contains(finding.kind()) ? BAD : WARN;
  }

  boolean isProblem() {
    return compareTo(INFO) < 0;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
