// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.internal.Cursor;
import org.jspecify.annotations.Nullable;

/**
 * A result with its place in the log. Pass the cursor to {@link ReadConsistency#after(String)} or
 * {@link RaftNode#changes(String)} to continue from there.
 *
 * @param value result of the query
 * @param index index of the last entry that the state contained. For a query on an executor, that
 *     is the state when the query returned: the value has no later entry, but may lack those that
 *     were applied while the query ran.
 * @param cursor that entry as text, which also names its history
 * @param <T> type of the result
 */
public record Indexed<T extends @Nullable Object>(T value, long index, String cursor) {
  /** Creates a result whose cursor is a bare index. */
  public Indexed(T value, long index) {
    this(value, index, Cursor.bare(index).toString());
  }
}
