// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.testing.simulation.gray.GrayFault.Direction;
import io.quorate.testing.simulation.gray.GrayFault.Kind;
import io.quorate.testing.simulation.gray.GrayFault.Target;
import io.quorate.testing.simulation.network.ThrottledLink;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Everything that a seed decides. The servers have the default settings.
 *
 * @param seconds duration of the fault
 * @param episodes how often the fault begins and ends
 */
record GrayPlan(
    long seed, GrayFault fault, Shape shape, Load load, Calls calls, int seconds, int episodes)
    implements Trial {
  private static final int UNEVEN_SECONDS = 900;

  /**
   * The size of a cluster. With one group, each server is only there for its node.
   *
   * @param leaders which servers lead at first
   */
  record Shape(int servers, int groups, Leaders leaders) {}

  enum Leaders {
    /** The first server leads all groups. */
    TOGETHER,

    /** The first server leads all groups, and has the highest priority. */
    PREFERRED,

    SPREAD
  }

  /**
   * The requests, which arrive whether or not earlier ones have ended.
   *
   * @param perSecond requests of all callers together
   * @param busyGroups number of groups that get requests; the others become quiescent
   */
  record Load(Routing routing, int perSecond, int readPercent, int commandBytes, int busyGroups) {
    Load with(Routing other) {
      return new Load(other, perSecond, readPercent, commandBytes, busyGroups);
    }
  }

  /**
   * The way in which the callers make their requests.
   *
   * @param isRemote whether the commands for the first group come from a client of each server
   */
  record Calls(Duration timeout, boolean isRemote) {
    static final Calls DEFAULT = new Calls(CallerProfile.DEFAULT.timeout(), false);

    /** The shortest timeout that the guarantees cover. */
    private static final Duration SHORTEST = Duration.ofMillis(500);

    static Calls draw(SplittableRandom random) {
      Duration timeout =
          Collections.max(List.of(SHORTEST, CallerProfile.draw(random).timeout()));
      return new Calls(random.nextInt(4) == 0 ? DEFAULT.timeout : timeout, random.nextInt(3) == 0);
    }
  }

  /** The servers that get requests. */
  enum Routing {
    EVERY_SERVER,

    /** Those that were ready at the last probe, as behind a load balancer. */
    READY_SERVERS,

    /** Only the second one, which follows in the first group and is never the only sick one. */
    ONE_FOLLOWER,

    /** One at a time: the callers go on to the next one after a failure, as a client does. */
    ROAMING
  }

  static GrayPlan draw(long seed) {
    GrayPlan plan = drawWithDefaultCalls(seed);
    SplittableRandom random = new SplittableRandom(seed).split();
    Calls calls = Calls.draw(random);
    // A client with a longer timeout would not wait for it, but send a second attempt.
    boolean roams = calls.timeout.toSeconds() < 3 && random.nextInt(4) == 0;
    GrayPlan called = plan.with(roams ? Routing.ROAMING : plan.load.routing, calls);
    if (plan.fault.kind() == Kind.SLOW_DISK && random.nextBoolean()) {
      return called.withUnevenDisks(random);
    }
    boolean hasThinLeader = plan.fault.kind() == Kind.THIN_LINK
        && plan.fault.target() == Target.LEADER
        && plan.fault.direction() != Direction.IN;
    return hasThinLeader && random.nextInt(3) == 1 ? called.withSlowlyFillingLink(random) : called;
  }

  /**
   * Links that carry most of the load keep the leader's commits between 2 and 5 s for a long time.
   * Callers with short timeouts fail meanwhile, so the followers must act at the lower limit.
   */
  private GrayPlan withSlowlyFillingLink(SplittableRandom random) {
    Load steady = new Load(load.routing, 5, 0, between(random, 40_000, 60_000), 1);
    long bytesPerSecond =
        (long) steady.perSecond * steady.commandBytes * between(random, 78, 90) / 100;
    GrayFault thin = new GrayFault(fault.kind(), bytesPerSecond, fault.target(), fault.direction());
    Calls shortTimeouts =
        new Calls(Duration.ofMillis(between(random, 1_000, 2_000)), calls.isRemote);
    return new GrayPlan(seed, thin, shape, steady, shortTimeouts, seconds, episodes);
  }

  /**
   * Uneven disks that all servers share mislead a follower only if the writes are near its limits,
   * if its callers suffer, and after some lucky writes in a row. So such a run is long.
   */
  private GrayPlan withUnevenDisks(SplittableRandom random) {
    if (!fault.isShared()) {
      return new GrayPlan(
          seed, fault.uneven(fault.amount()), shape, load, calls, seconds, episodes);
    }
    int millis = between(random, 1_500, 2_500);
    Calls shortTimeouts =
        new Calls(Duration.ofMillis(between(random, 1_000, 3_000)), calls.isRemote);
    // The servers take no snapshots, so a long run needs few and small commands.
    Load light = new Load(
        load.routing, Math.min(load.perSecond, 10), load.readPercent, 100, load.busyGroups);
    int longer = Math.max(seconds, UNEVEN_SECONDS / shape.groups);
    return new GrayPlan(seed, fault.uneven(millis), shape, light, shortTimeouts, longer, 1);
  }

  GrayPlan with(Routing routing, Calls other) {
    return new GrayPlan(seed, fault, shape, load.with(routing), other, seconds, episodes);
  }

  static GrayPlan drawWithDefaultCalls(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    // Kinds with an amount have more cases, so they get three times the runs.
    Kind kind = pick(
        random,
        Stream.of(Kind.values())
            .flatMap(any ->
                Collections.nCopies(any.isSlowness() || any == Kind.LOSSY_LINK ? 3 : 1, any)
                    .stream())
            .toList());
    int groups =
        kind == Kind.MISSING_SEED || random.nextInt(5) < 2 ? mostlyUpTo(random, 2, 4, 16) : 1;
    Shape shape = new Shape(
        pick(random, List.of(3, 3, 3, 3, 5)),
        groups,
        pick(random, List.of(Leaders.SPREAD, Leaders.SPREAD, Leaders.TOGETHER, Leaders.PREFERRED)));
    Load load = new Load(
        random.nextBoolean()
            ? Routing.EVERY_SERVER
            : pick(
                random, List.of(Routing.EVERY_SERVER, Routing.READY_SERVERS, Routing.ONE_FOLLOWER)),
        mostlyUpTo(random, 5, 10, 50),
        pick(random, List.of(0, 25, 50)),
        between(random, 100, 60_000),
        random.nextBoolean() ? groups : random.nextInt(groups) + 1);
    GrayFault fault = drawFault(random, kind, load);
    boolean isLong = random.nextInt(fault.isShared() ? 3 : 10) == 0;
    boolean returns = !isLong && random.nextInt(8) == 0;
    return new GrayPlan(
        seed, fault, shape, load, Calls.DEFAULT, isLong ? 110 : 50, returns ? 2 : 1);
  }

  private static GrayFault drawFault(SplittableRandom random, Kind kind, Load load) {
    Target target = kind != Kind.MISSING_SEED && random.nextInt(10) < 3
        ? Target.ALL
        : random.nextInt(5) < 3 ? Target.LEADER : Target.FOLLOWER;
    int bytesPerSecond = load.perSecond * (load.commandBytes + ThrottledLink.HEADER_BYTES);
    long amount = switch (kind) {
      case SLOW_DISK -> between(random, 50, 20_000);
      case SLOW_MACHINE, SLOW_CPU, LATE_LINK -> between(random, 50, 10_000);
      case THIN_LINK -> between(random, bytesPerSecond / 50, bytesPerSecond * 2);
      case LOSSY_LINK -> between(random, load.commandBytes / 4 + 100, load.commandBytes * 20);
      case HUNG_DISK, HUNG_MACHINE, HUNG_CPU, HUNG_LINK, MISSING_SEED -> 0;
    };
    Direction direction = kind.isOfLink() && target != Target.ALL
        ? pick(random, List.of(Direction.values()))
        : Direction.BOTH;
    return new GrayFault(kind, amount, target, direction);
  }

  /** Draws a size. Large runs are rare, because they take much longer. */
  static int mostlyUpTo(SplittableRandom random, int least, int usual, int most) {
    return random.nextInt(8) == 0 ? between(random, usual, most) : between(random, least, usual);
  }

  /** Draws a number, so that each order of magnitude is equally likely. */
  static int between(SplittableRandom random, int least, int most) {
    return (int) (least * StrictMath.pow((most + 1.0) / least, random.nextDouble()));
  }

  static <T> T pick(SplittableRandom random, List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public String name() {
    return fault.name();
  }

  @Override
  public String arguments() {
    return Long.toString(seed);
  }

  @Override
  public Map<Enum<?>, Verdict> judge(Timeline timeline) {
    List<Episode> played = GrayRun.play(this, timeline);
    Map<Enum<?>, Verdict> verdicts = new LinkedHashMap<>();
    for (ServiceOracle oracle : ServiceOracle.values()) {
      verdicts.put(oracle, oracle.judge(played));
    }
    return verdicts;
  }

  @Override
  public String toString() {
    return fault + ", " + episodes + " x " + seconds + " s, " + shape + ", " + load + ", " + calls;
  }
}
