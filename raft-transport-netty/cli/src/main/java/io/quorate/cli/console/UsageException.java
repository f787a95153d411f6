// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

/** Thrown before any change if an argument cannot be right. The exit code is 2. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UsageException(String message) {
    super(message);
  }
}
