// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static io.quorate.testing.simulation.gray.GrayPlan.between;
import static io.quorate.testing.simulation.gray.GrayPlan.pick;

import io.quorate.testing.simulation.gray.ContentionPlan.Entrance;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A run in which one caller with a light load goes through one event, and then gets a new caller
 * beside it.
 *
 * @param duration how long the event lasts
 */
record CallerPlan(
    long seed, Entrance entrance, CallerProfile profile, Pace pace, Event event, Duration duration)
    implements Trial {
  enum Event {
    /** The caller begins together with the servers. */
    FIRST_START,
    /** The third server joins a new cluster late. */
    LATE_MEMBER,
    /** The caller's server is down, and then needs half as long for its replay. */
    RESTART,
    RESTART_OF_ALL,
    /** A client loses its connection, or a node its links. */
    CUT,
    /** All state machines stand still. */
    STALL
  }

  /**
   * The times between the steps of a job, which are one command, a burst, and one more command.
   *
   * @param awaitsResults whether a pause begins only when the step has ended
   * @param idle further pause after one job in ten
   */
  record Pace(boolean awaitsResults, Duration pause, Duration idle) {}

  static CallerPlan draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    CallerProfile profile = CallerProfile.draw(random);
    int scale = (int) scaleOf(profile).toMillis();
    return new CallerPlan(
        seed,
        pick(random, List.of(Entrance.values()).subList(random.nextBoolean() ? 0 : 2, 4)),
        profile,
        new Pace(
            random.nextBoolean(),
            Duration.ofMillis(between(random, Math.max(20, scale / 50), scale / 4)),
            Duration.ofMillis(random.nextBoolean() ? 0 : between(random, scale / 10, 2 * scale))),
        pick(random, List.of(Event.values())),
        Duration.ofMillis(random.nextInt(scale / 10, 3 * scale)));
  }

  /** Returns the unit of a run's phases: the timeout, unless that would make the run long. */
  static Duration scaleOf(CallerProfile profile) {
    return Duration.ofMillis(Math.min(profile.timeout().toMillis(), 4_000));
  }

  @Override
  public String name() {
    return event + " on " + entrance;
  }

  @Override
  public String arguments() {
    return seed + " --callers";
  }

  @Override
  public Map<Enum<?>, Verdict> judge(Timeline timeline) {
    CallerHistory played = CallerRun.play(this, timeline);
    Map<Enum<?>, Verdict> verdicts = new LinkedHashMap<>();
    for (CallerOracle oracle : CallerOracle.values()) {
      verdicts.put(oracle, oracle.judge(played));
    }
    return verdicts;
  }
}
