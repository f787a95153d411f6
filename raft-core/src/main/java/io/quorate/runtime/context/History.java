// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.client.GroupIdentity;
import io.quorate.core.RaftCore;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.internal.Cursor;
import java.util.function.LongUnaryOperator;

/**
 * The committed entries of one node, as cursors name them. Any thread may ask.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class History {
  private final GroupId group;
  private final RaftCore core;
  private volatile String name = "";
  private volatile Fork fork = Fork.NONE;

  History(GroupId group, RaftCore core) {
    this.group = group;
    this.core = core;
    onChange();
  }

  /** Notes that the core has learned its identity, or follows a fork. Only the loop calls this. */
  public void onChange() {
    fork = core.status().log().fork();
    name = GroupIdentity.of(group, core.view().cluster()).history(fork.number());
  }

  /** Returns the {@link Cursor#history} of this node, without a lock. */
  public String name() {
    return name;
  }

  /** Returns whether a configuration has ever been forced on the log. */
  public boolean isForked() {
    return fork.number() != 0;
  }

  /** Returns the cursor of a committed entry. */
  public Cursor cursorAt(long index) {
    synchronized (core) {
      return new Cursor(0, index, name, Math.max(0, core.termAt(index)));
    }
  }

  /**
   * Returns whether the entry of a cursor is the one that this node has committed at its index.
   *
   * @param compactedTerms returns the term of an applied entry that the log lacks, or 0
   */
  public boolean contains(Cursor cursor, LongUnaryOperator compactedTerms) {
    synchronized (core) {
      long term = core.termAt(cursor.index());
      if (cursor.history().isEmpty() || name.isEmpty()) {
        return true;
      } else if (cursor.history().equals(name)) {
        return term <= 0 || cursor.term() == 0 || term == cursor.term();
      }
      int forkAt = name.indexOf('/') + 1;
      // The lost servers may have had a command with the index and the term of the forced entry.
      if (!cursor.history().regionMatches(0, name, 0, forkAt)
          || cursor.index() == fork.entry().index()) {
        return false;
      }
      long number = Long.parseUnsignedLong(cursor.history().substring(forkAt), 16);
      boolean isOfParent = fork.continues(new Fork(number, EntryId.NONE));
      LongUnaryOperator terms = index -> core.termAt(index) < 0 && index <= core.lastApplied()
          ? compactedTerms.applyAsLong(index)
          : core.termAt(index);
      term = terms.applyAsLong(cursor.index());
      if (term > 0 && cursor.term() > 0) {
        // An earlier forced entry is known only as the single entry of its term.
        return term == cursor.term()
            && (isOfParent
                || terms.applyAsLong(cursor.index() - 1) == term
                || terms.applyAsLong(cursor.index() + 1) == term);
      }
      return isOfParent
          && cursor.index() <= fork.origin().index()
          && cursor.term() <= fork.origin().term();
    }
  }
}
