// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import io.quorate.session.SessionDecision.Duplicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The responses of one session that do not fit into it, by the number of the command. They are in
 * no snapshot, and may be dropped at any time.
 */
@NullMarked
public interface OverflowResponses {
  /** Keeps the response to a command that has none, with the index of its entry. */
  void put(long sequence, Bytes response, long index);

  /** Returns the response to a command, or null if it is not kept. */
  @Nullable
  Duplicate get(long sequence);

  /** Drops the responses to the commands before this number. */
  void removeBefore(long sequence);
}
