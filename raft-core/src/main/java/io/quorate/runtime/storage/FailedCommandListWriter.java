// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import static io.quorate.runtime.feature.Extensions.ABBREVIATED_FAILURES;

import io.quorate.core.log.FailedCommandList;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Restores the whole list of left-out commands, which a running core abbreviates
 * ({@link FailedCommandList}). A closed node leaves the whole list, because preview 3 needs it to
 * rebuild its sessions and keys. Only the log writer uses an object of this class.
 *
 * <p>After a crash, preview 3 would show the unlisted commands in its change feed, and take their
 * keys for used, so that its state would diverge. So a group with a database or with keys stores a
 * required fact with its first abbreviated list, and removes it with its last write. In between,
 * preview 3 refuses the log.
 */
public final class FailedCommandListWriter {
  private final LogStorage storage;

  /** Groups whose last hard state has an abbreviated list. */
  private final Set<GroupId> abbreviated = new HashSet<>();

  /** Groups whose running node needs the fact. */
  private final Set<GroupId> guarded = new HashSet<>();

  /** Groups whose fact the next batch stores or removes. */
  private final Set<GroupId> changed = new LinkedHashSet<>();

  FailedCommandListWriter(LogStorage storage) {
    this.storage = storage;
  }

  /** Returns the hard state of a log with the whole list. */
  public static HardState in(RecoveredLog log) {
    HardState stored = log.hardState();
    return FailedCommandList.isAbbreviated(stored.leftOut())
        ? stored.leavingOut(FailedCommandList.whole(log))
        : stored;
  }

  /** Notes a write of the next batch. */
  void onWrite(GroupId group, @Nullable HardState hardState, boolean guardsFailures) {
    if (hardState != null && FailedCommandList.isAbbreviated(hardState.leftOut())) {
      abbreviated.add(group);
    } else if (hardState != null) {
      abbreviated.remove(group);
    }
    if (guardsFailures && abbreviated.contains(group) && guarded.add(group)) {
      changed.add(group);
    }
  }

  /** Returns the last write of a closed node, if it needs one. Its other writes must be durable. */
  Optional<LogWrite> lastWrite(GroupId group) throws IOException {
    guarded.remove(group);
    // The fact may also be from a run that has crashed.
    boolean hasFact = factsOf(group).get(ABBREVIATED_FAILURES) != null;
    if (hasFact) {
      changed.add(group);
    }
    return abbreviated.remove(group) || hasFact
        ? storage.recover(group).map(log -> new LogWrite(group, in(log), null, 0, List.of()))
        : Optional.empty();
  }

  /** Returns the facts that the next batch must replace. */
  Map<GroupId, Bytes> takeFacts() throws IOException {
    if (changed.isEmpty()) {
      changed.clear();
      return Map.of();
    }
    Map<GroupId, Bytes> facts = new LinkedHashMap<>();
    for (GroupId group : changed) {
      Fields others = factsOf(group).without(ABBREVIATED_FAILURES);
      Fields all =
          guarded.contains(group) ? others.with(ABBREVIATED_FAILURES, Bytes.EMPTY) : others;
      facts.put(group, all.toBytes());
    }
    changed.clear();
    return facts;
  }

  private Fields factsOf(GroupId group) throws IOException {
    return Fields.fromBytes(storage.facts(group), "the stored facts");
  }
}
