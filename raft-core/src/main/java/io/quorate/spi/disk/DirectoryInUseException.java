// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi.disk;

import java.io.IOException;

/** Thrown if another storage or process has locked a directory. */
public final class DirectoryInUseException extends IOException {
  private static final long serialVersionUID = 1;

  public DirectoryInUseException(String message) {
    super(message);
  }
}
