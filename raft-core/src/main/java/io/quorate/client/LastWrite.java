// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.RaftStatus;
import io.quorate.model.RaftRole;

/**
 * The position of a client's latest completed command, for which its hedged queries wait. A forced
 * configuration or a restore can lose that command, and continue in a later term with lower
 * indexes. Used by one thread at a time.
 */
public final class LastWrite {
  private long index;
  private long term;

  /** The latest term whose leader had a log without the index, and the first such length. */
  private long shortTerm;

  private long shortIndex;

  /** Returns the index, or 0 before the first command. */
  public long index() {
    return index;
  }

  public void onCompleted(long completedTerm, long completedIndex) {
    if (completedTerm > term || (completedTerm == term && completedIndex > index)) {
      term = completedTerm;
      index = completedIndex;
    }
  }

  /**
   * Lowers the index if a later leader has committed an entry of its own term below it, which
   * proves the loss. A short log alone does not, because its server may lag or may be deposed.
   */
  public void onStatus(RaftStatus status) {
    if (status.role() != RaftRole.LEADER || status.term() <= term || status.lastIndex() >= index) {
      return;
    }
    // The last entry of a leader has its term, but a busy leader never has committed all entries.
    if (status.term() > shortTerm) {
      shortTerm = status.term();
      shortIndex = status.lastIndex();
    }
    if (status.term() == shortTerm && status.commitIndex() >= shortIndex) {
      onCompleted(status.term(), status.commitIndex());
    }
  }
}
