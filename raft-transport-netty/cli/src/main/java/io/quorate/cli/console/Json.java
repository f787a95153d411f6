// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.console;

import io.quorate.text.Printable;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Writes maps, lists, numbers, booleans and texts as JSON. */
public final class Json {
  private Json() {}

  /** Returns a value as JSON on one line. Any other object becomes the text of its toString. */
  public static String of(@Nullable Object value) {
    if (value == null || value instanceof Number || value instanceof Boolean) {
      return String.valueOf(value);
    }
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(entry -> Printable.json(String.valueOf(entry.getKey())) + ":" + of(entry.getValue()))
          .collect(Collectors.joining(",", "{", "}"));
    }
    if (value instanceof Iterable<?> list) {
      return StreamSupport.stream(list.spliterator(), false)
          .map(Json::of)
          .collect(Collectors.joining(",", "[", "]"));
    }
    return Printable.json(value.toString());
  }
}
