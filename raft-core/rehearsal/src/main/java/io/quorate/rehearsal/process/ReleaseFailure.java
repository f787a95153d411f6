// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.process;

import java.io.IOException;

/** Thrown if a release ends its JVM, hangs, or throws outside {@code apply} and {@code restore}. */
public final class ReleaseFailure extends IOException {
  private static final long serialVersionUID = 1;

  private final long index;

  ReleaseFailure(String message, long index) {
    super(message);
    this.index = index;
  }

  /** Returns the entry that the release had reached. */
  public long index() {
    return index;
  }
}
