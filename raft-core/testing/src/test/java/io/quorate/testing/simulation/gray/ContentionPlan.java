// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static io.quorate.testing.simulation.gray.GrayPlan.between;
import static io.quorate.testing.simulation.gray.GrayPlan.mostlyUpTo;
import static io.quorate.testing.simulation.gray.GrayPlan.pick;

import io.quorate.model.NodeId;
import io.quorate.testing.simulation.plan.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A run on healthy servers in which one part of an application may harm another, the bystander.
 *
 * @param amount size of the cause, in the unit that the cause names
 * @param seconds duration of the cause
 * @param transfer a planned transfer during that time, or null
 */
record ContentionPlan(
    long seed,
    Cause cause,
    Entrance entrance,
    int amount,
    int seconds,
    @Nullable Transfer transfer) implements Trial {
  /** Duration of the overload for which the guarantees name shares. */
  static final int MINUTE = 60;

  enum Cause {
    /** Three times as many commands as the state machines apply, which is the amount a second. */
    BURST,
    /** A command of so many KiB, which fits into the server's memory only while nothing waits. */
    LARGE_COMMAND,
    /** All listeners block, while the bystander sends so many commands at a time. */
    SLOW_LISTENER,
    /** One slow command of the bystander's quiet group, beside so many busy groups. */
    SLOW_CALL
  }

  /** The node or client that all threads share. The first server leads at first. */
  enum Entrance {
    LEADER(1),
    FOLLOWER(2),
    CLIENT_OF_LEADER(1),
    CLIENT_OF_FOLLOWER(2);

    private final int server;

    Entrance(int server) {
      this.server = server;
    }

    NodeId server() {
      return Settings.server(server);
    }

    boolean isRemote() {
      return this == CLIENT_OF_LEADER || this == CLIENT_OF_FOLLOWER;
    }
  }

  record Transfer(NodeId target, int afterMillis) {}

  static ContentionPlan draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Cause cause = random.nextInt(5) == 0 ? Cause.BURST : pick(random, List.of(Cause.values()));
    Entrance any = pick(random, List.of(Entrance.values()));
    return switch (cause) {
      case BURST -> {
        int seconds = random.nextInt(3) == 0 ? random.nextInt(3, 20) : MINUTE;
        Transfer transfer = random.nextBoolean() ? drawTransfer(random, 1000 * seconds) : null;
        yield new ContentionPlan(
            seed, cause, any, mostlyUpTo(random, 10, 30, 150), seconds, transfer);
      }
      case LARGE_COMMAND ->
        new ContentionPlan(
            seed, cause, any, between(random, 256, 1024), between(random, 3, 10), null);
      case SLOW_LISTENER ->
        new ContentionPlan(
            seed,
            cause,
            pick(random, List.of(Entrance.CLIENT_OF_LEADER, Entrance.CLIENT_OF_FOLLOWER)),
            between(random, 1, 4),
            2,
            drawTransfer(random, 200));
      case SLOW_CALL ->
        new ContentionPlan(seed, cause, Entrance.LEADER, between(random, 20, 60), 3, null);
    };
  }

  private static Transfer drawTransfer(SplittableRandom random, int withinMillis) {
    return new Transfer(
        Settings.server(random.nextInt(2, 4)), between(random, withinMillis / 30, withinMillis));
  }

  GrayPlan.Shape shape() {
    return switch (cause) {
      case SLOW_CALL -> new GrayPlan.Shape(1, amount + 1, GrayPlan.Leaders.TOGETHER);
      // Only a server for several groups has a shared budget.
      case LARGE_COMMAND -> new GrayPlan.Shape(3, 2, GrayPlan.Leaders.TOGETHER);
      case BURST, SLOW_LISTENER ->
        new GrayPlan.Shape(3, seed % 4 == 0 ? 2 : 1, GrayPlan.Leaders.TOGETHER);
    };
  }

  /** Returns resources so small that a short run exhausts them. */
  GrayServer.Setup setup() {
    GrayServer.Setup usual = GrayServer.Setup.DEFAULT;
    return new GrayServer.Setup(
        cause == Cause.LARGE_COMMAND
            ? 1024L * amount * (entrance.isRemote() ? 9 : 5)
            : usual.memoryBytes(),
        cause == Cause.SLOW_CALL ? 1 : usual.applyThreads(),
        usual.keys(),
        usual.sync());
  }

  @Override
  public String name() {
    return cause + " on " + entrance + (transfer == null ? "" : " with a transfer");
  }

  @Override
  public String arguments() {
    return seed + " --contention";
  }

  @Override
  public Map<Enum<?>, Verdict> judge(Timeline timeline) {
    Contention played = ContentionRun.play(this, timeline);
    Map<Enum<?>, Verdict> verdicts = new LinkedHashMap<>();
    for (ContentionOracle oracle : ContentionOracle.values()) {
      verdicts.put(oracle, oracle.judge(played));
    }
    return verdicts;
  }
}
