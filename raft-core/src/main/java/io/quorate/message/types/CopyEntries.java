// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * The request of a learner to another member for committed entries. The answers are
 * {@link CopiedEntries}: one now, and one when there are more entries.
 *
 * @param known last committed entry that the learner has
 */
public record CopyEntries(LogId log, NodeId from, NodeId to, long term, EntryId known)
    implements CoreMessage {

  @Override
  public String toString() {
    return from + "→" + to + " CopyEntries t" + term + " after " + known;
  }
}
