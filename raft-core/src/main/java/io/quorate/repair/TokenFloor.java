// SPDX-License-Identifier: Apache-2.0
package io.quorate.repair;

import io.quorate.core.api.ForceRequest;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.ForkPoint;
import io.quorate.runtime.feature.Extensions;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Raises the term of a repaired log to an operator's value; see {@code Recovery}. */
@NullMarked
public final class TokenFloor {
  private TokenFloor() {}

  public static void write(LogStorage storage, GroupId group, long token) throws IOException {
    if (token < 1 || token > ForceRequest.MAX_TERM) {
      throw new IllegalArgumentException(
          "the fencing token is " + token + ", must be from 1 to " + ForceRequest.MAX_TERM);
    }
    RecoveredLog log = storage
        .recover(group)
        .orElseThrow(() -> new IllegalStateException(
            "the storage has no log of " + group + ", but of the groups " + storage.groups()));
    Extensions.requireKnownFacts(group, storage.facts(group));
    if (!isJustRepaired(log)) {
      throw new IllegalStateException(
          "the other servers would not follow a jump of the fencing tokens of " + group
              + ". Set them directly after a forced configuration or a restore, on that server");
    }
    HardState old = log.hardState();
    Fork fork = old.fork();
    // A restore has taken the clock already. A fork would take it at its first election, but not
    // from a raised term.
    long clock =
        fork.equals(Fork.NONE) ? 0 : Math.min(System.currentTimeMillis(), ForceRequest.MAX_TERM);
    long term = Math.max(token, clock);
    if (term > old.term()) {
      boolean isUnshared = ForkPoint.isCorrectable(fork, fork.entry(), old.term(), old.votedFor());
      HardState raised = new HardState(
          term,
          isUnshared ? ForkPoint.RAISED_TERM : null,
          old.appliedIndex(),
          old.diskId(),
          old.promiseNanos(),
          old.failedIndex(),
          old.leftOut(),
          old.cluster(),
          fork,
          old.entryTime());
      storage.write(List.of(new LogWrite(group, raised, null, 0, List.of())));
    }
  }

  /** Returns whether no leader has appended an entry since a forced configuration or a restore. */
  private static boolean isJustRepaired(RecoveredLog log) {
    Fork fork = log.hardState().fork();
    if (!fork.equals(Fork.NONE)) {
      return log.lastIndex() == fork.entry().index()
          && LogOutline.termAt(log, log.lastIndex()) == fork.entry().term();
    }
    return log.lastIndex() > 0
        && log.lastIndex() == log.base().lastIncluded().index()
        && log.lastIndex() == log.base().configurationIndex()
        && log.configuration().allVoters().size() == 1;
  }
}
