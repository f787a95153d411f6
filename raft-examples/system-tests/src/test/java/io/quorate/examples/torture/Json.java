// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Converts values of the {@link KeyValueStore} to JSON for the history. */
final class Json {
  private Json() {}

  static String ofNumber(long value) {
    return "\"" + value + "\"";
  }

  static String ofRegister(String value) {
    return value.equals(KeyValueStore.NOTHING) ? "null" : '"' + value + '"';
  }

  static String ofList(String values) {
    return values.equals(KeyValueStore.NOTHING)
        ? "[]"
        : Arrays.stream(values.split(",", -1))
            .map(Json::ofRegister)
            .collect(Collectors.joining(",", "[", "]"));
  }
}
