// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.testing.scenario.syntax.Range;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Selects messages. A condition that is null or false accepts every message.
 *
 * @param types names of the accepted message types
 * @param entries {@code yes} for an AppendEntries with entries, {@code no} for one without, or both
 * @param index index of an entry in the message, of a snapshot's last entry, or of a read's answer
 * @param term term of the message
 * @param match index up to which the message confirms that the logs match
 * @param accepted whether the message must be a positive response
 * @param refused whether the message must be a negative response
 */
public record MessageFilter(
    @Nullable Set<String> types,
    @Nullable Set<String> entries,
    @Nullable Range index,
    @Nullable Range term,
    @Nullable Range match,
    boolean accepted,
    boolean refused) {
  /** Selects every message. */
  public static final MessageFilter ANY =
      new MessageFilter(null, null, null, null, null, false, false);

  /** Returns whether the filter selects the message. */
  public boolean matches(Message message) {
    return (types == null || types.contains(typeOf(message)))
        && (entries == null || matchesEntries(message))
        && (index == null || carriesIndex(message, index))
        && (term == null || term.contains(message.term()))
        && (match == null || matchesMatch(message, match))
        && (!accepted || Answer.of(message) == Answer.YES)
        && (!refused || Answer.of(message) == Answer.NO);
  }

  /** Returns the name of a message's type. */
  public static String typeOf(Message message) {
    return message.getClass().getSimpleName();
  }

  private boolean matchesEntries(Message message) {
    return message instanceof AppendEntries append
        && Objects.requireNonNull(entries).contains(append.entries().isEmpty() ? "no" : "yes");
  }

  private static boolean carriesIndex(Message message, Range index) {
    if (message instanceof AppendEntries append) {
      return !append.entries().isEmpty()
          && index.touches(append.previous().index() + 1, append.lastIndex());
    }
    if (message instanceof InstallSnapshot install) {
      return index.contains(install.snapshot().lastIncluded().index());
    }
    return message instanceof ReadIndexResponse response
        && response.isGranted()
        && index.contains(response.index());
  }

  private static boolean matchesMatch(Message message, Range match) {
    if (message instanceof InstallSnapshotResponse response) {
      return response.matchIndex() > 0 && match.contains(response.matchIndex());
    }
    return message instanceof AppendEntriesResponse response
        && response.result() instanceof AppendEntriesResponse.Accepted accepted
        && match.contains(accepted.matchIndex());
  }
}
