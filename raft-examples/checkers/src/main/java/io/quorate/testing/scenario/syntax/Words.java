// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.syntax;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the words of one line from left to right. It remembers which words the parser has asked for
 * at the current position. An error message can then list everything that would be accepted there.
 */
public final class Words {
  private final int line;
  private final String source;
  private final List<Token> tokens;
  private final Set<String> accepted = new LinkedHashSet<>();
  private int next;

  private Words(int line, String source, List<Token> tokens) {
    this.line = line;
    this.source = source;
    this.tokens = tokens;
  }

  /** Splits a line into words. */
  public static Words of(int line, String source) throws SyntaxException {
    return new Words(line, source, Lexer.tokens(line, source));
  }

  /** Returns the number of the line, starting at 1. */
  public int line() {
    return line;
  }

  /** Returns the text of the line without its comment. */
  public String source() {
    return source.substring(0, tokens.getLast().column() - 1).strip();
  }

  /** Returns whether all words have been read. */
  public boolean atEnd() {
    return token().kind() == Token.Kind.END;
  }

  /** Reads the next word if it equals the given word. Returns whether it does. */
  public boolean skip(String word) {
    if (token().kind() == Token.Kind.WORD && token().text().equals(word)) {
      advance();
      return true;
    }
    accepted.add(word);
    return false;
  }

  /** Reads the next word, which must equal the given word. */
  public void expect(String word) throws SyntaxException {
    if (!skip(word)) {
      throw error();
    }
  }

  /** Reads the next word, which must be one of the given words. */
  public String oneOf(Iterable<String> words) throws SyntaxException {
    for (String word : words) {
      if (skip(word)) {
        return word;
      }
    }
    throw error();
  }

  /** Reads the next word, which must be of the given kind. */
  public <T> T take(Value<T> value) throws SyntaxException {
    return tryTake(value).orElseThrow(this::error);
  }

  /** Reads the next word if it is of the given kind. */
  public <T> Optional<T> tryTake(Value<T> value) {
    if (token().kind() == Token.Kind.WORD) {
      T parsed = value.parse(token().text());
      if (parsed != null) {
        advance();
        return Optional.of(parsed);
      }
    }
    accepted.add(value.description());
    return Optional.empty();
  }

  /**
   * Reads one or more words of the given kind. Stops at a stop word and at any other kind of word.
   */
  public <T> List<T> takeAll(Value<T> value, List<String> stops) throws SyntaxException {
    List<T> taken = new ArrayList<>();
    taken.add(take(value));
    while (!isOneOf(stops)) {
      Optional<T> more = tryTake(value);
      if (more.isEmpty()) {
        break;
      }
      taken.add(more.get());
    }
    return taken;
  }

  /** Reads text in quotes. */
  public String text() throws SyntaxException {
    return tryText().orElseThrow(this::error);
  }

  /** Reads all texts in quotes that follow. */
  public List<String> texts() {
    List<String> texts = new ArrayList<>();
    for (Optional<String> text = tryText(); text.isPresent(); text = tryText()) {
      texts.add(text.get());
    }
    return texts;
  }

  private Optional<String> tryText() {
    return quoted(Token.Kind.TEXT, "text in double quotes");
  }

  /** Reads a regular expression between slashes. */
  public Pattern regex() throws SyntaxException {
    int column = token().column();
    String regex =
        quoted(Token.Kind.REGEX, "a regular expression between slashes").orElseThrow(this::error);
    try {
      return Pattern.compile(regex);
    } catch (PatternSyntaxException e) {
      throw new SyntaxException(
          line, column, "expected a regular expression: " + e.getDescription());
    }
  }

  private Optional<String> quoted(Token.Kind kind, String description) {
    if (token().kind() == kind) {
      String text = token().text();
      advance();
      return Optional.of(text);
    }
    accepted.add(description);
    return Optional.empty();
  }

  /**
   * Reads options and flags in any order. Stops at the first word that is neither. All required
   * options must be given.
   */
  public GivenOptions options(LineOption<?>... allowed) throws SyntaxException {
    return options(List.of(allowed));
  }

  /** Reads options and flags as {@link #options(LineOption[])} does. */
  public GivenOptions options(List<? extends LineOption<?>> allowed) throws SyntaxException {
    GivenOptions options = new GivenOptions();
    while (token().kind() == Token.Kind.WORD) {
      int equals = token().text().indexOf('=');
      String key = equals < 0 ? token().text() : token().text().substring(0, equals);
      LineOption<?> option = find(allowed, key, equals >= 0);
      if (option == null) {
        break;
      }
      Value<?> kind = option.value();
      if (!options.put(key, kind == null ? true : optionValue(option, kind))) {
        throw new SyntaxException(
            line, token().column(), "expected each option once, found '" + key + "' again");
      }
      advance();
    }
    boolean missing = false;
    for (LineOption<?> option : allowed) {
      if (!options.has(option)) {
        accepted.add(option.described());
        missing |= option.required();
      }
    }
    if (missing) {
      throw error();
    }
    return options;
  }

  private static @Nullable LineOption<?> find(
      List<? extends LineOption<?>> options, String key, boolean withValue) {
    for (LineOption<?> option : options) {
      if (option.accepts(key, withValue)) {
        return option;
      }
    }
    return null;
  }

  private Object optionValue(LineOption<?> option, Value<?> kind) throws SyntaxException {
    int from = token().text().indexOf('=') + 1;
    String word = token().text().substring(from);
    Object value = kind.parse(word);
    if (value == null) {
      throw new SyntaxException(
          line,
          token().column() + from,
          "expected " + kind.description() + " after " + option.key() + "=, found '" + word + "'");
    }
    return value;
  }

  /** Fails if a word is left. */
  public void end() throws SyntaxException {
    if (!atEnd()) {
      accepted.add("the end of the line");
      throw error();
    }
  }

  /** Returns the error that the next word is not one of the accepted words. */
  public SyntaxException error() {
    return new SyntaxException(
        line,
        token().column(),
        "expected " + String.join(" or ", accepted) + ", found " + token().described());
  }

  /** Returns the error that the line needs something else at the current position. */
  public SyntaxException problem(String expected) {
    return new SyntaxException(line, token().column(), "expected " + expected);
  }

  private boolean isOneOf(List<String> words) {
    return token().kind() == Token.Kind.WORD && words.contains(token().text());
  }

  private Token token() {
    return tokens.get(next);
  }

  private void advance() {
    next++;
    accepted.clear();
  }
}
