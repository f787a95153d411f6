// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The entries that end with a claim. An entry whose claim has ended is an <i>orphan</i> until its
 * step removes it. Orphans go in the order of their tokens and keys, which a snapshot keeps.
 */
final class Owners {
  /**
   * The pause before the next step, which the servers count like a lease, so that no wall clock
   * delays it. No claim has this number.
   */
  static final ClaimId NEXT_STEP = new ClaimId(0, 0);

  final Table<MapKey, Ownership> table = new Table<>();

  private final Map<Long, NavigableSet<MapKey>> keysByFence = new HashMap<>();

  /** The tokens of the orphans. */
  private final NavigableSet<Long> ended = new TreeSet<>();

  record Ownership(MapKey key, long fence) implements Table.Row {
    @Override
    public Encoder write(Encoder out) {
      return key.write(out).number(fence);
    }

    @Override
    public long hash() {
      return Hashes.of(key.hash(), fence);
    }
  }

  void insert(Ownership row) {
    table.put(row.key, row);
    keysByFence.computeIfAbsent(row.fence, first -> new TreeSet<>()).add(row.key);
  }

  void remove(MapKey key) {
    Ownership row = table.size() == 0 ? null : table.get(key);
    if (row != null) {
      table.remove(key);
      Set<MapKey> keys = requireNonNull(keysByFence.get(row.fence));
      keys.remove(key);
      if (keys.isEmpty()) {
        keysByFence.remove(row.fence);
        ended.remove(row.fence);
      }
    }
  }

  void onEnded(long fence) {
    if (keysByFence.containsKey(fence)) {
      ended.add(fence);
    }
  }

  int endedClaims() {
    return ended.size();
  }

  boolean isOrphan(MapKey key) {
    Ownership row = ended.isEmpty() ? null : table.get(key);
    return row != null && ended.contains(row.fence);
  }

  MapKey firstOrphan() {
    return requireNonNull(keysByFence.get(ended.first())).first();
  }
}
