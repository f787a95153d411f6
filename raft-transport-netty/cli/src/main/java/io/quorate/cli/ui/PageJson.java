// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import io.quorate.model.GroupId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the JSON that the page reads. It is internal, and can change with each release. */
final class PageJson {
  private PageJson() {}

  /** Returns a JSON object from keys and values in turn. */
  static Map<String, @Nullable Object> object(@Nullable Object... pairs) {
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      map.put(String.valueOf(pairs[i]), pairs[i + 1]);
    }
    return map;
  }

  /** Returns the id as a text, because a number of JavaScript has only 53 bits. */
  static String idOf(GroupId group) {
    return String.valueOf(group.value());
  }
}
