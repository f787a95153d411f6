// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import io.quorate.testing.simulation.PlanRunner;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.plan.Plan;
import io.quorate.testing.simulation.plan.PlanGenerator;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The real code of leases, waiters, candidates and listeners under the faults of the simulation.
 * {@code -Dleases.first=N -Dleases.last=M} chooses the seeds.
 */
@Tag("slow")
class LeaseSimulationTest {
  private static final long FIRST = Long.getLong("leases.first", 1);
  private static final long LAST =
      Long.getLong("leases.last", Boolean.getBoolean("quorate.thorough") ? 12 : 5);

  /** The faults of a shorter run end within about one lease. */
  private static final long MIN_CHAOS_MILLIS = 8000;

  private final Tally tally = new Tally();
  private LeaseWorkload.Scope scope = LeaseWorkload.Scope.EVERYTHING;

  @Test
  @Tag("thorough")
  void allOraclesHold() {
    List<String> failures = plans(FIRST, LAST, feature -> !feature.isAboutLoad())
        .flatMap(plan -> play(plan, Formats.COMMANDS, new Trace()).stream())
        .toList();
    if (System.getProperty("leases.last") != null) {
      System.out.println(tally.runs() + " runs: " + tally.outcomes());
    }
    assertThat(String.join("\n", failures)).isEmpty();
    assertThat(tally.outcomes()).containsKey("holder checked");
    // The replay of a few seeds need not reach everything.
    if (System.getProperty("leases.last") == null || tally.runs() >= 10) {
      assertThat(tally.outcomes())
          .containsKeys(
              "a live entry exists",
              "a write is whole",
              "a holder is listed",
              "entries of ended processes gone",
              "listeners checked",
              "task refused");
    }
    if (tally.runs() >= 20) {
      assertThat(tally.outcomes()).containsKeys("entry of a dead process gone", "handle revoked");
    }
  }

  @Test
  @Tag("thorough")
  void locksHoldWhileFollowersReplaceASlowLeader() {
    assertThat(plans(FIRST, Long.getLong("leases.last", 30), feature -> !feature.isAboutLoad())
            .filter(plan -> plan.settings().has(RunFeature.SLOW_LEADER))
            .filter(plan -> plan.settings().voters() >= 3)
            .flatMap(plan -> play(plan, Formats.COMMANDS, new Trace()).stream()))
        .isEmpty();
    System.out.println(
        tally.runs() + " runs, elections by challenge: " + tally.outcomes().get(Tally.CHALLENGE));
    assertThat(tally.outcomes()).containsKeys("holder checked", Tally.CHALLENGE);
  }

  @Test
  @Tag("thorough")
  void registrationsOutlastOutages() {
    scope = LeaseWorkload.Scope.REGISTRATIONS;
    assertThat(plans(FIRST, Long.getLong("leases.last", 40))
            .map(LeaseSimulationTest::withFewRequests)
            .flatMap(plan -> play(plan, Formats.COMMANDS, new Trace()).stream()))
        .isEmpty();
    if (tally.runs() >= 20) {
      assertThat(tally.outcomes())
          .containsKeys("outage outlasted", "an outage ends no registration");
    }
  }

  /** Keeps all faults of a plan, and about one in twenty of its requests. */
  static Plan withFewRequests(Plan plan) {
    SplittableRandom random = new SplittableRandom(plan.settings().seed());
    return plan.with(plan.events().stream()
        .filter(event -> event.action() instanceof Action.Fault || random.nextInt(20) == 0)
        .toList());
  }

  @Test
  void aSeedAlwaysGivesTheSameRun() {
    Plan plan = plans(13, 100).findFirst().orElseThrow();
    Trace first = Trace.hashed(null);
    Trace second = Trace.hashed(null);
    assertThat(play(plan, Formats.COMMANDS, first)).isEqualTo(play(plan, Formats.COMMANDS, second));
    assertThat(first.hash()).isNotZero().isEqualTo(second.hash());
  }

  @Test
  void renewalsThatShareTheBudgetOfAServerAreFound() {
    requireFound(LeaseDrills::loadsServer, UnaryOperator.identity(), "own load: embedded");
  }

  @Test
  @Tag("thorough")
  void renewalsThatShareTheQueueOfAClientAreFound() {
    requireFound(LeaseDrills::loadsClient, UnaryOperator.identity(), "own load: remote");
  }

  @Test
  @Tag("thorough")
  void leasesThatEndEarlyAreFound() {
    UnaryOperator<Command> shorten = command -> command instanceof Command.Detach detach
        ? new Command.Detach(detach.id(), detach.fence(), detach.leaseMillis() / 4)
        : command;
    requireFound(settings -> true, shorten, "two holders");
  }

  @Test
  @Tag("thorough")
  void halfWritesAreFound() {
    UnaryOperator<Command> halve = command -> command instanceof Command.WriteAll all
        ? new Command.WriteAll(all.map(), all.steps().subList(0, 1), 0, 0)
        : command;
    requireFound(settings -> true, halve, "a write is whole");
  }

  @Test
  @Tag("thorough")
  void entriesThatOutliveTheirProcessAreFound() {
    requireFound(
        settings -> true,
        command -> command instanceof Command.Owned owned ? owned.write() : command,
        "stuck entry");
  }

  @Test
  @Tag("thorough")
  void entriesThatOutliveADeathDuringTheFaultsAreFound() {
    UnaryOperator<Command> disown = command -> command instanceof Command.Owned owned
            && owned.write() instanceof Command.Write write
            && !write.key().key().equals("dead")
        ? write
        : command;
    requireFound(settings -> true, disown, "ended during the faults");
  }

  @Test
  @Tag("thorough")
  void entriesThatEndBeforeTheirProcessAreFound() {
    UnaryOperator<Command> expire = command ->
        command instanceof Command.Owned owned && owned.write() instanceof Command.Write write
            ? new Command.Write(
                write.key(),
                write.condition(),
                write.value(),
                1,
                /* returnsPrevious= */ false,
                Command.NO_FENCE)
            : command;
    requireFound(settings -> true, expire, "a live entry exists");
  }

  @Test
  @Tag("thorough")
  void registrationsThatAnOutageEndsAreFound() {
    scope = LeaseWorkload.Scope.REGISTRATIONS;
    UnaryOperator<Command> asProcess =
        command -> command instanceof Command.Acquire claim && claim.lock().isOfRegistration()
            ? new Command.Acquire(
                claim.id(),
                LockName.ofProcess(claim.id().owner(), -claim.id().number()),
                claim.leaseMillis(),
                claim.waits(),
                claim.label())
            : command;
    requireFound(settings -> true, asProcess, "an outage ends no registration");
  }

  /** Runs with a codec that knows no urgent commands, and that may change what it reads. */
  private void requireFound(
      Predicate<Settings> runs, UnaryOperator<Command> fault, String failure) {
    Codec<Command> codec =
        Codec.of(Formats.COMMANDS::encode, bytes -> fault.apply(Formats.COMMANDS.decode(bytes)));
    assertThat(plans(1, 100)
            .filter(plan -> runs.test(plan.settings()))
            .anyMatch(plan -> play(plan, codec, new Trace()).orElse("").contains(failure)))
        .isTrue();
  }

  private static Stream<Plan> plans(long first, long last) {
    return plans(first, last, RunFeature::isForUsers);
  }

  private static Stream<Plan> plans(long first, long last, Predicate<RunFeature> features) {
    return LongStream.rangeClosed(first, last)
        .mapToObj(seed -> PlanGenerator.generate(seed, 0, features))
        .filter(plan -> plan.settings().chaosMillis() >= MIN_CHAOS_MILLIS);
  }

  private Optional<String> play(Plan plan, Codec<Command> codec, Trace trace) {
    return new PlanRunner<Command, Result, StructuresMachine>(
            settings -> new LeaseWorkload(codec, scope))
        .play(plan, tally, trace)
        .map(failure ->
            "seed " + plan.settings().seed() + " at " + failure.virtualNanos() / 1_000_000
                + " ms: " + failure.what()
                + (failure.thrown() == null || failure.thrown().getCause() == null
                    ? ""
                    : ": " + failure.thrown().getCause()));
  }
}
