// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import io.quorate.core.api.Input;
import io.quorate.runtime.context.CoreHandle;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Divides a server's memory for log entries equally among the groups that are busy. The others get
 * nothing, and read their entries from the disk. Safe for use by any thread.
 *
 * <p>The share halves as soon as it is too large, and doubles only when it is four times too small.
 * So the groups rarely hear of a change, even if some of them come and go all the time.
 */
final class EntryMemoryShares {
  private final long total;
  private final Set<CoreHandle> busy = new LinkedHashSet<>();
  private long share;

  EntryMemoryShares(long total) {
    this.total = total;
    this.share = total;
  }

  /** Gives a share to a group that has become busy. */
  synchronized void add(CoreHandle coreHandle) {
    if (busy.add(coreHandle) && !adjust()) {
      coreHandle.tell(new Input.MemoryLimit(share));
    }
  }

  /** Takes the share from a group, if it has one. */
  synchronized void remove(CoreHandle coreHandle) {
    if (busy.remove(coreHandle)) {
      coreHandle.tell(new Input.MemoryLimit(0));
      adjust();
    }
  }

  /** Fits the share to the number of busy groups. Returns whether it has told them a new one. */
  private boolean adjust() {
    long fair = total / Math.max(1, busy.size());
    long before = share;
    while (share > fair && share > 1) {
      share /= 2;
    }
    while (share <= fair / 4) {
      share *= 2;
    }
    if (share == before) {
      return false;
    }
    Input limit = new Input.MemoryLimit(share);
    busy.forEach(coreHandle -> coreHandle.tell(limit));
    return true;
  }
}
