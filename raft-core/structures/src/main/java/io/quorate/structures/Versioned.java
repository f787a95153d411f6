// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import org.jspecify.annotations.Nullable;

/**
 * The state of one key of a {@link ReplicatedMap}.
 *
 * @param value the value, or null if the key is absent
 * @param version a number that rises with each write, removal and expiry of the key. The version of
 *     an absent key also rises with the removal of about one in 65,000 other keys.
 * @param <V> type of the value
 */
public record Versioned<V>(@Nullable V value, long version) {
  /** Returns whether the key has a value. */
  public boolean isPresent() {
    return value != null;
  }
}
