// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * The settings that a rolling restart changes.
 *
 * @param requestMillis time limit for a read or a command
 * @param electionMillis the election timeout
 * @param leaseReads whether the server takes part in leases
 * @param smallLimits whether the limits of messages, caches and snapshots are so small that the
 *     servers reach all of them
 * @param forced whether the server runs with {@link ForcedHeuristics}
 */
record Settings(
    int requestMillis,
    int electionMillis,
    boolean leaseReads,
    boolean smallLimits,
    boolean forced) {
  /** Longest time limit for a read or a command. */
  static final Duration LONGEST_REQUEST = Duration.ofSeconds(10);

  /** Size of a large command. Servers with small limits refuse it. */
  static final int LARGE_COMMAND = 20_000;

  private static final List<Integer> ELECTION_MILLIS = List.of(400, 700, 1_500);

  Settings(int requestMillis, int electionMillis, boolean leaseReads, boolean smallLimits) {
    this(requestMillis, electionMillis, leaseReads, smallLimits, false);
  }

  /** Returns random settings. */
  static Settings draw(Random random) {
    int election = ELECTION_MILLIS.get(random.nextInt(ELECTION_MILLIS.size()));
    return new Settings(
        2_000, election, random.nextInt(3) > 0, random.nextBoolean(), random.nextInt(3) < 2);
  }

  static Settings parse(String text) {
    String[] words = text.split(",", -1);
    return new Settings(
        Integer.parseInt(words[0]),
        Integer.parseInt(words[1]),
        Boolean.parseBoolean(words[2]),
        Boolean.parseBoolean(words[3]),
        Boolean.parseBoolean(words[4]));
  }

  /** Returns settings with which every request has enough time for a change of the leader. */
  Settings withLongestTimeout() {
    return new Settings(
        (int) LONGEST_REQUEST.toMillis(), electionMillis, leaseReads, false, forced);
  }

  RaftConfig config() {
    RaftConfig.Builder config = RaftConfig.builder()
        .electionTimeout(Duration.ofMillis(electionMillis))
        .requestTimeout(Duration.ofMillis(requestMillis))
        .maxWriteStall(Duration.ofSeconds(2))
        .leaseReads(leaseReads);
    SnapshotPolicy.Builder snapshots = SnapshotPolicy.builder();
    if (!smallLimits) {
      return config
          .snapshots(snapshots.everyEntries(2_000).trailingEntries(500).build())
          .build();
    }
    return config
        .maxCommandBytes(LARGE_COMMAND / 2)
        .maxBatchBytes(1_000)
        .maxInflightBytes(4_000)
        .cacheBytes(10_000)
        .snapshots(
            snapshots.everyEntries(300).trailingEntries(20).chunkBytes(4_000).build())
        .build();
  }

  @Override
  public String toString() {
    return requestMillis + "," + electionMillis + "," + leaseReads + "," + smallLimits + ","
        + forced;
  }
}
