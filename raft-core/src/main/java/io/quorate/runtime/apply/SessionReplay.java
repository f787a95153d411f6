// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.runtime.feature.Extensions;
import io.quorate.session.CachedOutcome;
import io.quorate.session.SessionDecision;
import io.quorate.session.SessionTable;
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Rebuilds the sessions of a node whose state machine keeps its state on disk. */
public final class SessionReplay {
  private static final int MAX_READ_BYTES = 1 << 20;

  private static final Bytes FAILED_EARLIER =
      CachedOutcome.ofFailure("the reason was lost in a restart of this server");

  private SessionReplay() {}

  /**
   * Applies entries of the log to the sessions, but not to the state machine, because its durable
   * state contains them already. Returns the weight of the entries.
   *
   * @param failed indexes of the commands that the state does not contain, because they failed
   */
  public static long replay(
      SessionTable sessions,
      LogStorage log,
      GroupId group,
      long from,
      long through,
      List<Long> failed)
      throws IOException {
    Set<Long> failedIndexes = Set.copyOf(failed);
    long next = from;
    long weight = 0;
    while (next <= through) {
      for (LogEntry entry : log.entries(group, next, through, MAX_READ_BYTES)) {
        pass(sessions, entry, failedIndexes.contains(entry.index()));
        next = entry.index() + 1;
        weight += entry.weight();
      }
    }
    return weight;
  }

  /**
   * Applies one entry to the sessions. Returns whether the state machine gets it.
   *
   * @param hasFailed whether the entry is a command that counts as failed
   */
  public static boolean pass(SessionTable sessions, LogEntry entry, boolean hasFailed)
      throws IOException {
    boolean isApplied = false;
    if (entry.kind().isCommand()) {
      isApplied = sessions.decide(entry) instanceof SessionDecision.Apply;
    } else if (!sessions.applyOther(entry)) {
      throw Extensions.unknown(entry);
    }
    if (hasFailed && !sessions.skipped().contains(entry.index())) {
      sessions.onFailed(entry);
      if (entry.kind() == EntryKind.SESSION_COMMAND) {
        sessions.respond(entry, FAILED_EARLIER);
      }
    }
    return isApplied && !hasFailed;
  }
}
