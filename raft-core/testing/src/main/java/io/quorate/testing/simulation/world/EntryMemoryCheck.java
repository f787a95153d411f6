// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.run.Run;
import java.util.Map;
import java.util.TreeMap;

/** The check that the replicas of a group hold no more entries in memory than they may. */
public final class EntryMemoryCheck {
  private static final long SMALL_SERVER_BYTES = 32 << 10;
  private static final long LARGE_SERVER_BYTES = 1 << 30;

  /** Entries get a quarter of a server's memory, and the caches get half of that. */
  private static final int CACHES_IN_SERVER = 8;

  private final Run run;
  private final long limit;
  private final Map<NodeId, Long> cachedBytes = new TreeMap<>();

  EntryMemoryCheck(Run run) {
    this.run = run;
    Settings settings = run.settings();
    limit = Math.min(settings.cacheBytes(), serverBytes(settings) / CACHES_IN_SERVER);
  }

  /** Returns the memory that the groups of a server share. */
  static long serverBytes(Settings settings) {
    return settings.groups() > 0 && settings.has(RunFeature.SMALL_MEMORY)
        ? SMALL_SERVER_BYTES
        : LARGE_SERVER_BYTES;
  }

  /** Returns the weight of the entries that a replica held after its last step. */
  public long cachedBytes(NodeId server) {
    return cachedBytes.getOrDefault(server, 0L);
  }

  /** Checks the weight of the entries that a replica holds after a step. */
  void check(NodeId server, long bytes) {
    cachedBytes.put(server, bytes);
    CoreStatus status = bytes > limit ? run.oracle().stateOf(server).status() : null;
    // Entries stay in memory until they are on the disk.
    if (status != null && status.durableIndex() >= status.last().index()) {
      run.violations()
          .report(new InvariantViolation(
              Property.RESOURCES,
              server + " holds " + bytes + " bytes of stored entries, more than " + limit));
    }
  }
}
