// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

/**
 * The limits of a group. They are part of the replicated state, because servers with different
 * limits would refuse different commands.
 *
 * @param lockRequests holders and waiters of all locks and elections
 * @param waiters waiters of one lock or election
 * @param counters counters that are not 0
 * @param mapEntries entries of all maps
 * @param mapBytes bytes of all maps, with an overhead for each entry
 */
public record Limits(int lockRequests, int waiters, int counters, int mapEntries, long mapBytes) {
  /**
   * The limits before the first {@link Command.SetLimits}, so other values would change the results
   * of existing logs.
   */
  public static final Limits DEFAULT = new Limits(100_000, 10_000, 100_000, 250_000, 128L << 20);

  public Limits {
    Bounds.range("maxLockRequests", lockRequests, 0, Integer.MAX_VALUE);
    Bounds.range("maxWaiters", waiters, 0, Integer.MAX_VALUE);
    Bounds.range("maxCounters", counters, 0, Integer.MAX_VALUE);
    Bounds.range("maxMapEntries", mapEntries, 0, Integer.MAX_VALUE);
    Bounds.range("maxMapBytes", mapBytes, 0, Long.MAX_VALUE);
  }

  static Limits read(Decoder in) {
    return new Limits(in.count(), in.count(), in.count(), in.count(), in.number());
  }

  Encoder write(Encoder out) {
    return out.number(lockRequests)
        .number(waiters)
        .number(counters)
        .number(mapEntries)
        .number(mapBytes);
  }

  long hash() {
    return Hashes.of(lockRequests, waiters, counters, mapEntries, mapBytes);
  }
}
