// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A parser that returns the same object for a short text that it has seen recently. A state often
 * has one constant in a million places, and its restored copy should need no more heap.
 */
public final class SharedTexts extends JsonParserDelegate {
  private static final int MAX_LENGTH = 64;

  private final @Nullable String[] recent = new String[4096];

  public SharedTexts(JsonParser parser) {
    super(parser);
  }

  @Override
  public @Nullable String currentName() throws IOException {
    return shared(delegate.currentName());
  }

  @Override
  public @Nullable String getText() throws IOException {
    return shared(delegate.getText());
  }

  private @Nullable String shared(@Nullable String text) {
    if (text == null || text.length() > MAX_LENGTH) {
      return text;
    }
    int slot = text.hashCode() & (recent.length - 1);
    if (!text.equals(recent[slot])) {
      recent[slot] = text;
    }
    return recent[slot];
  }
}
