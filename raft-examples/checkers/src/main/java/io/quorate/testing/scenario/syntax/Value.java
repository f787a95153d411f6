// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.syntax;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A kind of word, such as a number, a name or a list.
 *
 * @param <T> type of the value that a word is parsed into
 */
public final class Value<T> {
  private final String description;
  private final Function<String, @Nullable T> parser;

  private Value(String description, Function<String, @Nullable T> parser) {
    this.description = description;
    this.parser = parser;
  }

  /**
   * Returns a new kind of word.
   *
   * @param description the accepted words, as an error message names them
   * @param parser parses a word; returns null or throws IllegalArgumentException for other words
   */
  public static <T> Value<T> of(String description, Function<String, @Nullable T> parser) {
    return new Value<>(description, parser);
  }

  /** Returns a kind that accepts the same words and converts their values. */
  public <R> Value<R> map(Function<T, R> conversion) {
    return new Value<>(description, word -> {
      T value = parse(word);
      return value == null ? null : conversion.apply(value);
    });
  }

  /** Returns the accepted words as an error message names them. */
  String description() {
    return description;
  }

  /** Returns the value of the word, or null if the word is not of this kind. */
  public @Nullable T parse(String word) {
    try {
      return parser.apply(word);
    } catch (IllegalArgumentException | ArithmeticException _) {
      return null;
    }
  }
}
