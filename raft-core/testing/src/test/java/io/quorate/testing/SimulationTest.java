// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.simulation.plan.PlanGenerator;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.store.StoreWorkload;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The long simulation of this project. {@code -Dsimulation.seeds} changes its length. */
@Tag("clockless")
class SimulationTest {
  private static final long FIRST = Long.getLong("simulation.first", 1);
  private static final long SEEDS = Long.getLong("simulation.seeds", Campaigns.size(16, 1000));

  /** Fewer seeds may lack a rare kind of fault. */
  private static final long SEEDS_FOR_ALL_KINDS = 300;

  /** Runs a seed as {@link SimulationMain} does, so that this program can repeat a failure. */
  private static SimulationReport run(long seed) {
    return Simulation.of(StoreWorkload::new).seeds(seed, seed).run();
  }

  @Test
  @DisplayName("the first seed passes, as the sample of the default build")
  void firstSeed() {
    run(1).requireNoFailures();
  }

  @Test
  @Tag("thorough")
  @DisplayName("no seed fails, all histories are checked, and all kinds of faults occur")
  void allSeeds() {
    List<SimulationReport> reports =
        seeds().parallel().mapToObj(SimulationTest::run).toList();

    reports.forEach(SimulationReport::requireNoFailures);
    Map<String, Long> outcomes = sum(reports, SimulationReport::outcomes);
    long whole = reports.stream().mapToLong(SimulationReport::histories).sum();
    long disputed = outcomes.getOrDefault(Tally.DISPUTED, 0L);
    System.out.printf(
        "%d seeds: %d histories are linearizable, and %d more without their undone commands"
            + " (%d with an acknowledged one, %d answers left out)%n",
        SEEDS,
        whole,
        disputed,
        outcomes.getOrDefault(Tally.LOST, 0L),
        outcomes.getOrDefault(Tally.LEFT_OUT, 0L));
    for (String kind :
        List.of(Tally.CHALLENGE, Tally.CHALLENGE_WITH_LEASES, Tally.JOINT_CHALLENGE)) {
      System.out.println(kind + ": " + outcomes.getOrDefault(kind, 0L));
    }
    long groups = seeds()
            .map(seed -> 1 + PlanGenerator.generate(seed, 0).settings().groups())
            .sum()
        + sum(reports, SimulationReport::operations).getOrDefault("create-group", 0L);
    assertThat(whole + disputed).as("checked histories, one for each group").isEqualTo(groups);
    if (SEEDS >= SEEDS_FOR_ALL_KINDS) {
      assertThat(whole).as("histories without an undone command").isGreaterThan(groups * 9 / 10);
      assertAllOccur(sum(reports, SimulationReport::features));
      assertThat(sum(reports, SimulationReport::features)).hasSameSizeAs(RunFeature.values());
      assertAllOccur(sum(reports, SimulationReport::faults));
      assertAllOccur(sum(reports, SimulationReport::operations));
      requireInThousandSeeds(50, Tally.CHALLENGE, outcomes);
      requireInThousandSeeds(20, Tally.CHALLENGE_WITH_LEASES, outcomes);
      requireInThousandSeeds(10, Tally.JOINT_CHALLENGE, outcomes);
    }
  }

  private static void requireInThousandSeeds(
      int least, String outcome, Map<String, Long> outcomes) {
    long count = outcomes.getOrDefault(outcome, 0L);
    assertThat(count).as(outcome).isGreaterThanOrEqualTo(least * SEEDS / 1000);
  }

  @ParameterizedTest
  @Tag("slow")
  @DisplayName("a seed that once failed in a rare order of events passes")
  @ValueSource(
      longs = {
        700_153, // The plan damages the disk of one of two seeds before they have a configuration.
        3_000_783, // A removed server without pre-votes never lets the group rest.
        3_002_926, // An upgraded seed begins with a version that a later learner lacks.
        4_189_372, // The plan damages the disks of several seeds before their first commit.
        4_208_711, // An older snapshot arrives while the leader postpones a compaction.
        4_227_840, // A learner fills its disk with copied entries, which the leader compacts.
        4_228_131, // A further group begins with a version that one of its seeds lacks later.
        4_315_587, // A removed server ends each term before a full follower gets its snapshot.
        4_197_431, // The entry that switches the keys on wakes a quiescent group.
      })
  void rareSeed(long seed) {
    // The features about load would change that order.
    String plan = PlanGenerator.generate(seed, 0).toString();
    Simulation.of(StoreWorkload::new).replay(plan).requireNoFailures();
  }

  @ParameterizedTest
  @Tag("thorough")
  @ValueSource(
      longs = {
        165, // The spare file for a large state could keep a small disk full.
        189, // Without a spare file, only a new segment frees the disk for a large state.
        345, // The same, after the rescue file has freed only a part of the segments.
        7_308_161 // A follower could be cut off before its leaders have heard it.
      })
  void rareSeedWithLoad(long seed) {
    // The other features would change the order of events.
    String plan = PlanGenerator.generate(
            seed, 0, feature -> feature.isForUsers() || feature.isAboutLoad())
        .toString();
    Simulation.of(StoreWorkload::new).replay(plan).requireNoFailures();
  }

  private static LongStream seeds() {
    return LongStream.range(FIRST, FIRST + SEEDS);
  }

  private static Map<String, Long> sum(
      List<SimulationReport> reports, Function<SimulationReport, Map<String, Long>> counts) {
    Map<String, Long> sums = new TreeMap<>();
    for (SimulationReport report : reports) {
      counts.apply(report).forEach((kind, count) -> sums.merge(kind, count, Long::sum));
    }
    return sums;
  }

  private static void assertAllOccur(Map<String, Long> counts) {
    assertThat(counts).allSatisfy((kind, count) -> assertThat(count).as(kind).isPositive());
  }
}
