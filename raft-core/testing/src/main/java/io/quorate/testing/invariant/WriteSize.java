// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.EntryKind;
import io.quorate.model.HardState;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.spi.HardStateFormat;
import java.util.HashSet;
import java.util.Set;

/**
 * I16: the bytes that a server writes for a command do not grow with earlier commands. Besides its
 * own entry, a command writes the hard state. That may only grow with failed commands whose
 * outcomes the server has not applied yet.
 */
public final class WriteSize {
  /** Size of a hard state with a vote and a mark, and without left-out commands. */
  private static final int FIXED_BYTES = 112;

  private final long maxBytes;

  /** Creates the check for servers that list this number of left-out commands one by one. */
  public WriteSize(int maxListedFailures) {
    maxBytes = FIXED_BYTES + (long) Long.BYTES * maxListedFailures;
  }

  /** Checks a hard state that a server with this log begins to write. */
  public void writes(CoreStatus server, HardState hardState, LogImage log) {
    int bytes = HardStateFormat.size(hardState);
    if (bytes <= maxBytes) {
      return;
    }
    Set<Long> open = new HashSet<>(hardState.leftOut());
    log.entries().stream()
        .filter(entry -> entry.kind() == EntryKind.OUTCOME && entry.index() <= server.lastApplied())
        .forEach(entry -> open.remove(CommandOutcome.fromBytes(entry.payload()).index()));
    long allowed = maxBytes + (long) Long.BYTES * open.size();
    if (bytes > allowed) {
      throw new InvariantViolation(
          Property.RESOURCES,
          server.self() + " writes a hard state of " + bytes + " bytes for each command, although "
              + allowed + " are enough");
    }
  }
}
