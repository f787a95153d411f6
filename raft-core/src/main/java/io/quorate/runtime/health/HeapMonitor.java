// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.StateSize;
import io.quorate.text.FindingKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares what the states of a server need with its heap. The collector's figures cannot tell
 * that, because they count garbage. Safe for use by any thread.
 */
final class HeapMonitor {
  private static final long MIB = 1 << 20;

  private final long maxBytes;
  private final Map<GroupId, StateSize> sizes = new HashMap<>();
  private long heapBytes;
  private long neededBytes;

  HeapMonitor(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Takes the new size of a group's state, which is {@code NONE} once the group has ended. */
  synchronized void onSize(GroupId group, StateSize size) {
    StateSize old = Objects.requireNonNullElse(
        size.equals(StateSize.NONE) ? sizes.remove(group) : sizes.put(group, size), StateSize.NONE);
    heapBytes += size.heapBytes() - old.heapBytes();
    neededBytes += size.neededBytes() - old.neededBytes();
  }

  /** Returns the finding, or null. It leaves a fifth of the heap to the rest of the process. */
  synchronized @Nullable Finding find(NodeId self) {
    if (neededBytes <= maxBytes / 5 * 4) {
      return null;
    }
    return new Finding(
        FindingKind.HEAP_LOW.id(),
        self,
        "The state of " + self + " takes about " + FindingTexts.bytes(heapBytes) + " of a heap of "
            + FindingTexts.bytes(maxBytes) + ", and a snapshot can need "
            + FindingTexts.bytes(neededBytes) + ".",
        "Restart the servers one by one with -Xmx" + (neededBytes * 3 / 2 / MIB + 1)
            + "m or more, before the state grows further.");
  }
}
