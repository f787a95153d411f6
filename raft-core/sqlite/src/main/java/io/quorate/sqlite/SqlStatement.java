// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.sqlite.Tokenizer.Kind;
import io.quorate.sqlite.Tokenizer.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One statement and its tokens. A place before or after the tokens counts as an empty word. */
final class SqlStatement {
  /** The length up to which a statement is an everyday one, and not generated. */
  static final int USUAL_LENGTH = 4096;

  private static final Token NONE = new Token(Kind.BARE, "", 0);
  private static final Set<String> LITERAL_WORDS = Set.of("NULL", "TRUE", "FALSE");

  /** The words after which SQLite takes a text in single quotes for a name. */
  private static final Set<String> BEFORE_NAME = Set.of(
      ".",
      "FROM",
      "JOIN",
      "INTO",
      "UPDATE",
      "TABLE",
      "INDEX",
      "VIEW",
      "TRIGGER",
      "EXISTS",
      "TO",
      "REFERENCES",
      "ABORT",
      "FAIL",
      "IGNORE",
      "REPLACE");

  private static final Set<String> BEFORE_COLUMN_LIST =
      Set.of(".", "TABLE", "VIEW", "EXISTS", "INTO", "AS", "REFERENCES");
  private static final Set<String> BEFORE_LIST =
      Set.of("FROM", "SELECT", "BY", "SET", "RETURNING", "(");

  private final String text;
  private final List<Token> tokens;
  private long levels = -1;
  private @Nullable SchemaNesting schemaOfReach;
  private SchemaNesting.@Nullable Reach reach;

  /** Creates a statement. SQLite gets the text, and all checks read the tokens. */
  SqlStatement(String text, List<Token> tokens) {
    this.text = text;
    this.tokens = tokens;
  }

  String text() {
    return text;
  }

  List<Token> tokens() {
    return tokens;
  }

  /** Returns the statement's own {@link Nesting}. */
  long levels() {
    if (levels < 0) {
      levels = Nesting.of(this);
    }
    return levels;
  }

  /** Returns what was noted for this schema, so that a reused statement is not measured again. */
  SchemaNesting.@Nullable Reach reachIn(SchemaNesting schema) {
    return schema.equals(schemaOfReach) ? reach : null;
  }

  void noteReach(SchemaNesting schema, SchemaNesting.Reach reach) {
    schemaOfReach = schema;
    this.reach = reach;
  }

  int size() {
    return tokens.size();
  }

  private Token token(int place) {
    return place >= 0 && place < size() ? tokens.get(place) : NONE;
  }

  /** Returns a token that has no quotes, or else an empty string. */
  String keyword(int place) {
    return token(place).kind() == Kind.BARE ? token(place).value() : "";
  }

  /** Returns any token in upper case. */
  String name(int place) {
    return isQuotedAsText(place)
        ? Tokenizer.upperCase(token(place).value())
        : token(place).value();
  }

  boolean isQuotedAsText(int place) {
    return token(place).kind() == Kind.TEXT;
  }

  /** Returns whether this token is a value, a parameter or a sign. */
  boolean isLiteral(int place) {
    String word = keyword(place);
    if (word.isEmpty()) {
      return isQuotedAsText(place);
    }
    char first = word.charAt(0);
    return (first < 0x80 && first != '_' && !Character.isLetter(first))
        || LITERAL_WORDS.contains(word)
        || (word.equals("X") && isQuotedAsText(place + 1));
  }

  boolean hasKeyword(String word) {
    return tokens.stream()
        .anyMatch(token -> token.kind() == Kind.BARE && token.value().equals(word));
  }

  boolean canBeName(int place) {
    return !isQuotedAsText(place)
        || (BEFORE_NAME.contains(keyword(place - 1)) && !isAt(place - 2, "DISTINCT"))
        || (isAt(0, "CREATE") && isAt(place - 1, "ON"));
  }

  boolean isAt(int place, String... keywords) {
    for (int i = 0; i < keywords.length; i++) {
      if (!keyword(place + i).equals(keywords[i])) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether this name is called, and is not a table before the list of its columns. */
  boolean isFunction(int place) {
    if (!isAt(place + 1, "(")
        || BEFORE_COLUMN_LIST.contains(keyword(place - 1))
        || (createsIndex() && isAt(place - 1, "ON"))) {
      return false;
    }
    int next = closing(place + 1) + 1;
    return !isAt(next, "AS", "(")
        && !isAt(next, "AS", "MATERIALIZED", "(")
        && !isAt(next, "AS", "NOT");
  }

  /** Returns whether this name is an item of a FROM clause. */
  boolean isSource(int place) {
    int before = isAt(place - 1, ".") ? place - 3 : place - 1;
    if (isAt(before, ",")) {
      for (int depth = 0;
          before > 0 && (depth > 0 || !BEFORE_LIST.contains(keyword(before)));
          before--) {
        depth += isAt(before, ")") ? 1 : isAt(before, "(") ? -1 : 0;
      }
    }
    return isAt(before, "JOIN") || (isAt(before, "FROM") && !isAt(before - 1, "DISTINCT"));
  }

  private boolean createsIndex() {
    return isAt(0, "CREATE", "INDEX") || isAt(0, "CREATE", "UNIQUE");
  }

  /** Returns the places in the expressions of an index, or in the generated columns of a table. */
  List<Integer> placesInKeys() {
    List<Integer> places = new ArrayList<>();
    for (int i = 0, end = 0; i < size(); i++) {
      if (i < end) {
        places.add(i);
      } else if (createsIndex() && isAt(i, "(")) {
        end = size();
      } else if (isAt(i, "AS", "(")) {
        end = closing(i + 1);
      }
    }
    return places;
  }

  boolean isQuotedAsColumn(int place) {
    return token(place).kind() == Kind.QUOTED_NAME
        && !isAt(place + 1, ".")
        && !isAt(place + 1, "(");
  }

  /** Returns whether the driver should look for keys. That takes minutes in a long WITH query. */
  boolean canInsert() {
    return isAt(0, "INSERT")
        || isAt(0, "REPLACE")
        || (isAt(0, "WITH")
            && (text.length() <= USUAL_LENGTH || hasKeyword("INSERT") || hasKeyword("REPLACE")));
  }

  boolean mentions(String name) {
    for (int i = 0; i < size(); i++) {
      if (canBeName(i) && name(i).equals(name)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the place of the parenthesis that closes this one. */
  int closing(int opening) {
    int place = opening;
    for (int depth = 1; depth > 0 && ++place < size(); ) {
      depth += isAt(place, "(") ? 1 : isAt(place, ")") ? -1 : 0;
    }
    return place;
  }

  /**
   * Returns the place of the name that CREATE, ALTER, DROP or PRAGMA is about, behind its schema.
   */
  int placeOfTarget() {
    int place = isAt(0, "PRAGMA") ? 1 : isAt(1, "UNIQUE") ? 3 : 2;
    place += isAt(place, "IF", "EXISTS") ? 2 : isAt(place, "IF", "NOT", "EXISTS") ? 3 : 0;
    return isAt(place + 1, ".") ? place + 2 : place;
  }

  String target() {
    return name(placeOfTarget());
  }
}
