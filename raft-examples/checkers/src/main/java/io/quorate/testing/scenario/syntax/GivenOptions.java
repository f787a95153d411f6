// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.syntax;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The options and flags that one line gives. Each of them is given at most once. */
public final class GivenOptions {
  private final Map<String, Object> given = new LinkedHashMap<>();

  GivenOptions() {}

  /** Adds an option. Returns false if it was added before. */
  boolean put(String key, Object value) {
    return given.putIfAbsent(key, value) == null;
  }

  /** Returns whether the option is given. */
  public boolean has(LineOption<?> option) {
    return given.containsKey(option.key());
  }

  /** Returns the value of the option, or null if the option is not given. */
  @SuppressWarnings("unchecked") // the option's own Value parsed the value
  public <T> @Nullable T get(LineOption<T> option) {
    return (T) given.get(option.key());
  }

  /** Returns the value of the option, or the default if the option is not given. */
  public <T> T get(LineOption<T> option, T defaultValue) {
    T value = get(option);
    return value == null ? defaultValue : value;
  }

  /** Returns the value of a required option. */
  public <T> T need(LineOption<T> option) {
    return Objects.requireNonNull(get(option), option.key());
  }

  /**
   * Calls the action with each value of a per-node option. The action's first argument is the name
   * of the node, or null for a value that holds for all nodes.
   */
  @SuppressWarnings("unchecked")
  public <T> void forEach(LineOption<T> option, BiConsumer<@Nullable String, T> action) {
    T all = get(option);
    if (all != null) {
      action.accept(null, all);
    }
    String prefix = option.key() + ".";
    given.forEach((key, value) -> {
      if (key.startsWith(prefix)) {
        action.accept(key.substring(prefix.length()), (T) value);
      }
    });
  }
}
