// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import io.quorate.RaftUsage.Limit;
import java.util.Map;

/** The sizes of a state at one moment, for threads that must not read the state itself. */
record Usage(
    Limits limits,
    int heldLocks,
    int lockRequests,
    int mostWaiters,
    int counters,
    int mapEntries,
    long mapBytes) {
  static Usage of(State state) {
    return new Usage(
        state.limits(),
        state.locks.names(/* ofElections= */ false).size(),
        state.locks.requests(),
        Math.max(0, state.locks.lengths.longest() - 1),
        state.counters.table.size(),
        state.maps.table.size(),
        state.maps.bytes());
  }

  Map<String, Limit> bySetting() {
    return Map.of(
        "maxLockRequests", new Limit(lockRequests, limits.lockRequests()),
        "maxWaiters", new Limit(mostWaiters, limits.waiters()),
        "maxCounters", new Limit(counters, limits.counters()),
        "maxMapEntries", new Limit(mapEntries, limits.mapEntries()),
        "maxMapBytes", new Limit(mapBytes, limits.mapBytes()));
  }
}
