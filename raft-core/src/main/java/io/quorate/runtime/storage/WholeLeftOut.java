// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.core.LeftOutList;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Restores the whole list of left-out commands, which a running core abbreviates
 * ({@link LeftOutList}). A closed node leaves the whole list, because preview 3 needs it to rebuild
 * its sessions and keys. Only the log writer uses an object of this class.
 */
public final class WholeLeftOut {
  private final LogStorage storage;

  /** Groups whose last hard state has an abbreviated list. */
  private final Set<GroupId> abbreviated = new HashSet<>();

  WholeLeftOut(LogStorage storage) {
    this.storage = storage;
  }

  /** Returns the hard state of a log with the whole list. */
  public static HardState in(RecoveredLog log) {
    HardState stored = log.hardState();
    return LeftOutList.isAbbreviated(stored.leftOut())
        ? stored.leavingOut(LeftOutList.whole(log))
        : stored;
  }

  void onWrite(GroupId group, HardState hardState) {
    if (LeftOutList.isAbbreviated(hardState.leftOut())) {
      abbreviated.add(group);
    } else {
      abbreviated.remove(group);
    }
  }

  /** Returns the last write of a closed node, if it needs one. Its other writes must be durable. */
  Optional<LogWrite> lastWrite(GroupId group) throws IOException {
    return abbreviated.remove(group)
        ? storage.recover(group).map(log -> new LogWrite(group, in(log), null, 0, List.of()))
        : Optional.empty();
  }
}
