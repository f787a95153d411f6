// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.WatchKeys;
import java.util.BitSet;

/**
 * The keys of the watches of prefixes, so that a write runs only the conditions whose prefixes it
 * may concern. It is no part of the replicated state. Prefixes share a fixed number of slots, so
 * that all watches can be woken without a list of them.
 */
final class PrefixWatches {
  private static final int SLOTS = 1 << 14;

  private final BitSet lengths = new BitSet();
  private final BitSet slots = new BitSet();

  void waitFor(String map, String prefix) {
    int slot = slotOf(map, prefix.hashCode());
    lengths.set(prefix.length());
    slots.set(slot);
    WatchKeys.waitFor(~slot); // The slots of single keys are not negative.
  }

  void onChanged(MapKey key) {
    String text = key.key();
    int hash = 0;
    int hashed = 0;
    for (int length = lengths.nextSetBit(0);
        length >= 0 && length <= text.length();
        length = lengths.nextSetBit(length + 1)) {
      while (hashed < length) {
        hash = 31 * hash + text.charAt(hashed++);
      }
      WatchKeys.changed(~slotOf(key.map(), hash));
    }
  }

  void wakeAll() {
    slots.stream().forEach(slot -> WatchKeys.changed(~slot));
  }

  private static int slotOf(String map, int prefixHash) {
    return (int) (Hashes.of(map.hashCode(), prefixHash) & (SLOTS - 1));
  }
}
