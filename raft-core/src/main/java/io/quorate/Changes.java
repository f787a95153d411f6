// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.internal.Cursor;
import java.util.List;

/**
 * A batch of the change feed: consecutive commands that the cluster has applied; see
 * {@link RaftNode#changes}.
 *
 * @param entries applied commands in order. The list is empty if there was no new one in time.
 * @param next index of the entry after these commands
 * @param cursor text with which to ask for the commands after these, on any server
 * @param <C> type of the commands
 */
public record Changes<C>(List<Entry<C>> entries, long next, String cursor) {
  /** The cursor before the first command of any cluster. */
  public static final String START = Cursor.bare(0).toString();

  public Changes {
    entries = List.copyOf(entries);
  }
}
