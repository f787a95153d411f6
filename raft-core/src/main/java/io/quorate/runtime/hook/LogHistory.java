// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

import io.quorate.model.internal.Cursor;

/**
 * The log of a server, as far as its state machine has applied it. Only the thread that applies
 * commands may use it.
 */
public interface LogHistory {
  /**
   * Returns the cursor of an entry. It is bare unless all states after that entry must be equal, as
   * for a stored digest, because a server can show a command that later counts as failed.
   */
  Cursor cursorAt(long index);

  /** Returns whether this server can vouch that its state at a cursor was the holder's. */
  boolean contains(Cursor cursor);
}
