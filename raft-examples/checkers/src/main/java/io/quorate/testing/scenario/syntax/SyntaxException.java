// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.syntax;

/**
 * A line of a scenario cannot be parsed. The message says what would be accepted at this position.
 */
public final class SyntaxException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int line;
  private final int column;

  public SyntaxException(int line, int column, String message) {
    super(message);
    this.line = line;
    this.column = column;
  }

  /** Returns the number of the line, starting at 1. */
  public int line() {
    return line;
  }

  /** Returns the number of the column, starting at 1. */
  public int column() {
    return column;
  }
}
