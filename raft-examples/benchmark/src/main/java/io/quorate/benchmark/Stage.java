// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import java.util.Locale;

/** The loads of a part that share their rounds. The stages follow each other in one cluster. */
enum Stage {
  MAIN,
  /** Open loops whose rates depend on the result of the main stage. */
  FRACTIONS,
  CLEANER,
  TRANSFER,
  BACKUP;

  /** Returns the name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
