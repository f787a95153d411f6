// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.syntax;

import org.jspecify.annotations.Nullable;

/**
 * An option that a command accepts, written as {@code key=value}, or a flag, written as a key
 * alone.
 *
 * @param value kind of the value, or null for a flag
 * @param required whether the option must be given
 * @param perNode whether the option can also be given for one node, as {@code key.n1=value}
 */
public record LineOption<T>(
    String key, @Nullable Value<T> value, boolean required, boolean perNode) {

  /** Returns an option that may be omitted. */
  public static <T> LineOption<T> of(String key, Value<T> value) {
    return new LineOption<>(key, value, false, false);
  }

  /** Returns an option that must be given. */
  public static <T> LineOption<T> required(String key, Value<T> value) {
    return new LineOption<>(key, value, true, false);
  }

  /** Returns an option that can be given for all nodes, for single nodes, or both. */
  public static <T> LineOption<T> perNode(String key, Value<T> value) {
    return new LineOption<>(key, value, false, true);
  }

  /** Returns a flag. */
  public static LineOption<Boolean> flag(String key) {
    return new LineOption<>(key, null, false, false);
  }

  /**
   * Returns whether a word of a line gives this option.
   *
   * @param givenKey the word up to its {@code =}
   * @param withValue whether the word contains a {@code =}
   */
  boolean accepts(String givenKey, boolean withValue) {
    return withValue == (value != null)
        && (givenKey.equals(key) || (perNode && givenKey.startsWith(key + ".")));
  }

  /** Returns the option as an error message names it. */
  String described() {
    return value == null ? key : key + "=";
  }
}
