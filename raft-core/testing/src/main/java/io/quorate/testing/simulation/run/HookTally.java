// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.run;

import java.util.Map;
import java.util.TreeMap;

/** Counts what runs have really done with the state machine under test. */
@SuppressWarnings("EnumOrdinal") // Each command counts here, so counting must not allocate.
public final class HookTally {
  /** Something that happened to the state machine. */
  public enum Use {
    APPLY,
    SNAPSHOT,
    RESTORE,
    VERSION,
    VALIDATE,
    REFUSAL,
    /** {@code digest()} has returned a digest. */
    DIGEST,
    DIGEST_COMPARED,
    DIGEST_COMPARED_AFTER_RESTORE,
    /** Commands have changed {@code digest()}. */
    DIGEST_CHANGED,
    /** Commands have changed {@code Workload.digest}. */
    STATE_CHANGED,
    /** {@code lastApplied()} has returned an index. */
    LAST_APPLIED,
    LAST_APPLIED_BEHIND,
    /** A state machine with timers was created. */
    TIMED,
    ON_TIME
  }

  private static final int USES = Use.values().length;

  private final long[] counts = new long[USES];
  private final Map<Integer, long[]> countsByVersion = new TreeMap<>();
  private int supportedVersion = 1;

  public void count(Use use) {
    counts[use.ordinal()]++;
  }

  /** Counts a call in which the state machine saw this version of the commands. */
  public void count(Use use, int version) {
    count(use);
    countsAt(version)[use.ordinal()]++;
  }

  private long[] countsAt(int version) {
    return countsByVersion.computeIfAbsent(version, _ -> new long[USES]);
  }

  public void supports(int version) {
    supportedVersion = Math.max(supportedVersion, version);
  }

  public void add(HookTally other) {
    add(other.counts, counts);
    other.countsByVersion.forEach((version, theirs) -> add(theirs, countsAt(version)));
    supports(other.supportedVersion);
  }

  private static void add(long[] from, long[] to) {
    for (int i = 0; i < USES; i++) {
      to[i] += from[i];
    }
  }

  /** Returns how often something happened. */
  public long of(Use use) {
    return counts[use.ordinal()];
  }

  /** Returns how often a method was called with each version that it has seen. */
  public Map<Integer, Long> byVersion(Use use) {
    Map<Integer, Long> seen = new TreeMap<>();
    countsByVersion.forEach((version, all) -> seen.put(version, all[use.ordinal()]));
    seen.values().removeIf(count -> count == 0);
    return seen;
  }

  /** Returns the result of {@code version()}. */
  public int supportedVersion() {
    return supportedVersion;
  }
}
