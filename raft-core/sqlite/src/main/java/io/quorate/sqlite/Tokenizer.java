// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.util.ArrayList;
import java.util.List;

/**
 * The division of a script into statements and tokens, at the places where SQLite divides it.
 * {@link RowDigest} hashes the tokens of schema changes, so other tokens would change the digest.
 */
final class Tokenizer {
  private static final String SPACES = " \t\n\013\f\r";
  private static final char BYTE_ORDER_MARK = 0xfeff;

  enum Kind {
    /** A keyword, a name without quotes, a number, a parameter or a sign. */
    BARE,
    QUOTED_NAME,
    TEXT
  }

  /**
   * A token without its quotes. Except for a text, its value is in upper case.
   *
   * @param offset the place of its first character in the statement
   */
  record Token(Kind kind, String value, int offset) {}

  private final String script;
  private int startOfStatement;
  private int next;

  private Tokenizer(String script) {
    this.script = script;
  }

  /** Returns the statements that are not empty. */
  static List<SqlStatement> split(String script) throws Refusal {
    if (script.indexOf(0) >= 0) {
      throw new Refusal("a NUL character in SQL", "SQLite would ignore the rest. Use a parameter");
    }
    Tokenizer tokenizer = new Tokenizer(script);
    List<SqlStatement> statements = new ArrayList<>();
    while (tokenizer.findToken()) {
      SqlStatement statement = tokenizer.statement();
      if (statement.size() > 0) {
        statements.add(statement);
      }
    }
    return statements;
  }

  /** Converts only ASCII letters, as SQLite does. */
  static String upperCase(String text) {
    char[] letters = text.toCharArray();
    for (int i = 0; i < letters.length; i++) {
      if (letters[i] >= 'a' && letters[i] <= 'z') {
        letters[i] = Character.toUpperCase(letters[i]);
      }
    }
    return new String(letters);
  }

  private SqlStatement statement() {
    startOfStatement = next;
    int end = next;
    List<Token> tokens = new ArrayList<>();
    SqlStatement soFar = new SqlStatement("", tokens);
    while (findToken()) {
      if (script.charAt(next) == ';'
          && (!soFar.isAt(0, "CREATE", "TRIGGER") || soFar.isAt(tokens.size() - 2, ";", "END"))) {
        next++;
        break;
      }
      tokens.add(token());
      end = next;
    }
    return new SqlStatement(script.substring(startOfStatement, end), tokens);
  }

  private boolean findToken() {
    while (next < script.length()) {
      if (isOneOf(SPACES) || script.charAt(next) == BYTE_ORDER_MARK) {
        next++;
      } else if (script.startsWith("--", next)) {
        skipPast("\n", next + 2);
      } else if (script.startsWith("/*", next)) {
        skipPast("*/", next + 2);
      } else {
        return true;
      }
    }
    return false;
  }

  private Token token() {
    if (isOneOf("'\"`[")) {
      return quoted();
    }
    int start = next;
    boolean isParameter = isOneOf("$@:#");
    boolean isWord = isParameter || isInWord();
    next++;
    while (isWord && isInWord()) {
      next++;
    }
    if (isParameter && isOneOf("(")) { // As in Tcl, $name(...) is one token, even with quotes.
      skipPast(")", next);
    }
    return new Token(Kind.BARE, upperCase(script.substring(start, next)), start - startOfStatement);
  }

  private Token quoted() {
    char opening = script.charAt(next);
    String closing = opening == '[' ? "]" : String.valueOf(opening);
    int start = next + 1;
    do {
      skipPast(closing, next + 1);
    } while (opening != '[' && isOneOf(closing));
    String value =
        script.substring(start, Math.max(start, next - 1)).replace(closing + closing, closing);
    int offset = start - 1 - startOfStatement;
    return opening == '\''
        ? new Token(Kind.TEXT, value, offset)
        : new Token(Kind.QUOTED_NAME, upperCase(value), offset);
  }

  private void skipPast(String end, int from) {
    int found = script.indexOf(end, from);
    next = found < 0 ? script.length() : found + end.length();
  }

  private boolean isOneOf(String characters) {
    return next < script.length() && characters.indexOf(script.charAt(next)) >= 0;
  }

  private boolean isInWord() {
    char c = next < script.length() ? script.charAt(next) : ' ';
    return c >= 0x80 || c == '_' || c == '$' || Character.isLetterOrDigit(c);
  }
}
