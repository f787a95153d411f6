// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.syntax;

/**
 * One word of a line.
 *
 * @param text the word, without the marks that enclose quoted text or a regular expression
 * @param column column in which the word begins, starting at 1
 */
record Token(Kind kind, String text, int column) {
  enum Kind {
    /** A command, a name or an option. */
    WORD,
    /** Text in double quotes. */
    TEXT,
    /** A regular expression between slashes. */
    REGEX,
    /** The end of the line. */
    END
  }

  /** Returns the word as an error message names it. */
  String described() {
    return switch (kind) {
      case WORD -> "'" + text + "'";
      case TEXT -> "the text \"" + text + "\"";
      case REGEX -> "the expression /" + text + "/";
      case END -> "the end of the line";
    };
  }
}
