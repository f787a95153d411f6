// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.OutcomeUnknownException;
import io.quorate.testing.simulation.gray.Contention.Backlog;
import io.quorate.testing.simulation.gray.Contention.Command;
import io.quorate.testing.simulation.gray.Contention.Role;
import io.quorate.testing.simulation.gray.ContentionPlan.Cause;
import io.quorate.testing.simulation.gray.ContentionPlan.Entrance;
import io.quorate.testing.simulation.gray.ContentionPlan.Transfer;
import io.quorate.testing.simulation.plan.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One plan for each cause. Its oracles must accept the real run, and reject a spoiled copy. */
@Tag("slow")
class ContentionTest {
  private static Contention play(
      Cause cause, Entrance entrance, int amount, int seconds, @Nullable Transfer transfer) {
    return ContentionRun.play(
        new ContentionPlan(1, cause, entrance, amount, seconds, transfer),
        new Timeline(Timeline.Detail.NOTHING));
  }

  private static void assertTellsApart(
      ContentionOracle oracle, Contention real, Role role, UnaryOperator<Command> spoil) {
    List<Command> spoiled = real.commands().stream()
        .map(command -> command.role() == role ? spoil.apply(command) : command)
        .toList();
    assertTellsApart(
        oracle,
        real,
        new Contention(real.plan(), real.end(), real.hasTransferred(), spoiled, real.backlogs()));
  }

  private static void assertTellsApart(
      ContentionOracle oracle, Contention real, Contention spoiled) {
    assertThat(ContentionOracle.CAUSE_AROSE.judge(real)).isIn(Verdict.HELD, Verdict.UNCONCERNED);
    assertThat(oracle.judge(real)).isEqualTo(Verdict.HELD);
    assertThat(oracle.judge(spoiled).result()).isEqualTo(Verdict.Result.FAILED);
  }

  private static ContentionPlan burst(long seed, Entrance entrance, int rate, Transfer transfer) {
    return new ContentionPlan(seed, Cause.BURST, entrance, rate, ContentionPlan.MINUTE, transfer);
  }

  private static Command late(Command command) {
    return new Command(
        command.role(),
        command.at(),
        command.nanos() + TimeUnit.SECONDS.toNanos(1),
        command.failure());
  }

  private static Command unknown(Command command) {
    return new Command(
        command.role(), command.at(), command.nanos(), new OutcomeUnknownException("spoiled"));
  }

  @Test
  @DisplayName("a command that waits for room holds back no other thread of its client")
  void largeCommand() {
    Contention real = play(Cause.LARGE_COMMAND, Entrance.CLIENT_OF_LEADER, 256, 3, null);

    assertTellsApart(ContentionOracle.UNHARMED, real, Role.BYSTANDER, ContentionTest::unknown);
  }

  @Test
  @DisplayName("blocked listeners delay no command of a remote client during a transfer")
  void slowListener() {
    Contention real = play(
        Cause.SLOW_LISTENER,
        Entrance.CLIENT_OF_LEADER,
        2,
        2,
        new Transfer(Settings.server(2), 100));

    assertTellsApart(ContentionOracle.UNHARMED, real, Role.BYSTANDER, ContentionTest::late);
  }

  @Test
  @DisplayName("a quiet group goes ahead, and one slow call bars it only for a few rounds")
  void slowCall() {
    Contention real = play(Cause.SLOW_CALL, Entrance.LEADER, 25, 2, null);

    assertTellsApart(ContentionOracle.QUIET_AHEAD, real, Role.BEFORE, ContentionTest::late);
    assertTellsApart(ContentionOracle.FAIR_TURNS, real, Role.BYSTANDER, ContentionTest::late);
    assertTellsApart(ContentionOracle.FAIR_TURNS, real, Role.BUSY, ContentionTest::late);
  }

  @Test
  @DisplayName("an overloaded follower that becomes the leader still refuses the excess")
  void burstAcrossTransfer() {
    Transfer transfer = new Transfer(Settings.server(2), 4_860);
    Contention real = ContentionRun.play(
        new ContentionPlan(
            473, Cause.BURST, Entrance.FOLLOWER, 14, ContentionPlan.MINUTE, transfer),
        new Timeline(Timeline.Detail.NOTHING));
    List<Backlog> rising = new ArrayList<>(real.backlogs());
    rising.add(new Backlog(real.end() + 1, 1_000));

    assertTellsApart(ContentionOracle.CAPACITY_USED, real, Role.CAUSE, ContentionTest::unknown);
    assertTellsApart(ContentionOracle.SAFE_REFUSALS, real, Role.CAUSE, ContentionTest::unknown);
    assertTellsApart(ContentionOracle.FAST_AGAIN, real, Role.AFTER, ContentionTest::late);
    assertTellsApart(
        ContentionOracle.BACKLOG_ENDS,
        real,
        new Contention(real.plan(), real.end(), real.hasTransferred(), real.commands(), rising));
  }

  @Test
  @DisplayName("a trailing follower, and a client after an early transfer, use the capacity")
  void lateCommands() {
    for (ContentionPlan plan : List.of(
        burst(2091, Entrance.FOLLOWER, 13, new Transfer(Settings.server(3), 5_244)),
        burst(3117, Entrance.CLIENT_OF_LEADER, 13, new Transfer(Settings.server(2), 2_884)),
        burst(6135, Entrance.CLIENT_OF_FOLLOWER, 29, new Transfer(Settings.server(2), 59_375)),
        burst(6704, Entrance.CLIENT_OF_LEADER, 24, new Transfer(Settings.server(3), 2_905)))) {
      Contention real = ContentionRun.play(plan, new Timeline(Timeline.Detail.NOTHING));
      assertTellsApart(ContentionOracle.CAPACITY_USED, real, Role.CAUSE, ContentionTest::unknown);
    }
  }

  @Test
  @DisplayName("a run repeats exactly, although its callers have two threads")
  void deterministic() {
    Supplier<String> outcomes = () ->
        play(Cause.BURST, Entrance.CLIENT_OF_FOLLOWER, 10, 8, null).commands().toString();

    assertThat(outcomes.get()).contains("CAUSE failed").isEqualTo(outcomes.get());
  }
}
