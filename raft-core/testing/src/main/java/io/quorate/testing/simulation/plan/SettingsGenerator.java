// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** Draws the settings of a run. Limits are often small, so that runs reach them. */
final class SettingsGenerator {
  private static final int[] CLUSTER_SIZES = {1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7};

  /** Size that no run reaches. */
  private static final int PLENTY = 1 << 20;

  private final SplittableRandom random;

  SettingsGenerator(SplittableRandom random) {
    this.random = random;
  }

  /** Draws the settings in a fixed order. Another order would give each seed another plan. */
  Settings draw(long seed, int fixedVoters, Predicate<RunFeature> allowed) {
    int drawnVoters = CLUSTER_SIZES[random.nextInt(CLUSTER_SIZES.length)];
    boolean singleSeed = fixedVoters <= 1 && RunFeature.SINGLE_SEED.isDrawnFor(seed);
    int voters = singleSeed ? 1 : fixedVoters > 0 ? fixedVoters : drawnVoters;
    long electionMillis = between(100, 1000);
    long heartbeatMillis = Math.max(10, electionMillis / between(3, 10));
    boolean leases = RunFeature.LEASES.isDrawn(random);
    // Leases need all protections against needless elections. Other runs often leave some out.
    boolean guarded = leases || random.nextBoolean();
    boolean slowDisk = oneIn(3);
    boolean slowToApply = oneIn(4);
    boolean smallBatches = random.nextBoolean();
    long maxBatchBytes = smallBatches ? between(64, 400) : PLENTY;
    long chaosMillis = electionMillis * between(15, 40);
    long requestMillis = electionMillis * between(1, 12);
    double drift = leases ? 0.01 + random.nextDouble() * 0.15 : 0.1;
    boolean timers = !RunFeature.NO_ELECTION_TIMERS.isDrawn(random);
    boolean preVote = guarded || random.nextBoolean();
    boolean stickiness = guarded || random.nextBoolean();
    boolean checkQuorum = guarded || random.nextBoolean();
    int maxInflightAppends = random.nextBoolean() ? (int) between(1, 4) : 1024;
    boolean smallApplies = !slowToApply && !slowDisk && random.nextBoolean();
    long maxApplyBytes = smallApplies ? between(1, 400) : PLENTY;
    long maxPendingBytes = oneIn(3) ? 4096 : PLENTY;
    long maxInflightBytes = smallBatches ? 2 * maxBatchBytes : PLENTY;
    long cacheBytes = oneIn(3) ? 200 : PLENTY;
    long snapshotEvery = oneIn(4) ? 0 : between(3, 60);
    long trailing = oneIn(3) ? 0 : between(0, 20);
    int keep = (int) between(1, 3);
    int chunkBytes = random.nextBoolean() ? (int) between(1, 100) : 1 << 16;
    boolean designated = RunFeature.DESIGNATED_SNAPSHOTS.isDrawn(random);
    long diskMicros = slowDisk ? between(1, 30_000) : between(1, 3000);
    long applyMicros = slowToApply ? between(1, 30_000) : 1;
    long snapshotMicros = oneIn(3) ? between(1, 300_000) : 1;
    boolean durableState = RunFeature.DURABLE_STATE.isDrawn(random);
    int keys = (int) between(1, 6);
    long maxApplyStallMillis = electionMillis * between(2, 10);
    List<NodeId> stayDown = oneIn(3) ? minority(voters) : List.of();
    int groups = RunFeature.FURTHER_GROUPS.isDrawn(random) ? (int) between(1, 3) : 0;
    boolean seeded = RunFeature.SEEDS.isDrawn(random) || singleSeed;
    boolean witness = voters >= 3 && RunFeature.WITNESS.isDrawn(random);
    int clientSessions = random.nextBoolean() ? (int) between(1, 3) : 1000;
    List<RunFeature> features = RunFeature.listedFor(seed, allowed);
    chaosMillis += SlowLeaderScripts.reservedMillis(features, electionMillis, requestMillis);
    return new Settings(
        seed,
        voters,
        chaosMillis,
        electionMillis,
        heartbeatMillis,
        requestMillis,
        leases,
        drift,
        timers,
        preVote,
        stickiness,
        checkQuorum,
        maxInflightAppends,
        maxApplyBytes,
        maxPendingBytes,
        maxBatchBytes,
        maxInflightBytes,
        cacheBytes,
        snapshotEvery,
        trailing,
        keep,
        chunkBytes,
        designated,
        diskMicros,
        applyMicros,
        snapshotMicros,
        durableState,
        keys,
        maxApplyStallMillis,
        stayDown,
        groups,
        seeded,
        witness,
        clientSessions,
        features);
  }

  private long between(int least, int most) {
    return random.nextInt(least, most + 1);
  }

  private boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  private List<NodeId> minority(int voters) {
    List<NodeId> servers = new ArrayList<>();
    for (int i = 0; i < (voters - 1) / 2; i++) {
      NodeId server = Settings.server(1 + random.nextInt(voters));
      if (!servers.contains(server)) {
        servers.add(server);
      }
    }
    return List.copyOf(servers);
  }
}
