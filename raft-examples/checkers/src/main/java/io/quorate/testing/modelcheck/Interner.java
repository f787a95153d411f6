// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Numbers values. Equal values get the same number, and new values get the next number from 0.
 *
 * @param <T> type of the values
 */
final class Interner<T> {
  private final Map<T, Integer> numbers = new HashMap<>();
  private final List<T> values = new ArrayList<>();

  /** Returns the number of a value. */
  int number(T value) {
    Integer known = numbers.putIfAbsent(value, values.size());
    if (known != null) {
      return known;
    }
    values.add(value);
    return values.size() - 1;
  }

  /** Returns the value with the given number. */
  T value(int number) {
    return values.get(number);
  }
}
