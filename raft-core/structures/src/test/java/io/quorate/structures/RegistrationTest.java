// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.structures.session.Session;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Limits;
import io.quorate.structures.state.LockName;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries that keep themselves alive, in virtual time. */
@Tag("slow")
class RegistrationTest {
  private static final Duration LEASE = Structures.DEFAULT_LEASE;

  private final VirtualProcess process = new VirtualProcess();
  private final Session session = new Session(process, process, LEASE);
  private final Structures structures = new Structures(session, null);
  private final ReplicatedMap<String> map = structures.map("m");

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 6, 9, 14, 20, 300})
  void aProcessHasHalfALeaseAfterEachOutage(int seconds) {
    register("up");
    Versioned<String> entry = map.getVersioned("k");
    for (int phase = 1; phase < 30; phase++) {
      process.isDelayed = command -> true;
      process.outage(Duration.ofSeconds(seconds));
      pass(0.5);
      process.isDelayed = command -> false;
      pass(0.05 + phase / 100.0);
      assertThat(map.getVersioned("k")).isEqualTo(entry);
    }
  }

  /**
   * Unlike the simulation, this test knows exactly when the group can commit. A step is 5 % of a
   * lease.
   */
  @Test
  @Tag("thorough")
  void randomOutagesAndCutsRemoveAnEntryNeitherEarlyNorLate() {
    for (long seed = Long.getLong("leases.first", 1);
        seed <= Long.getLong("leases.last", 30);
        seed++) {
      new RegistrationTest().play(seed);
    }
  }

  private void play(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    register("up");
    int sinceOutage = 0;
    long resumedAt = 0;
    int silent = 0;
    for (int step = 0; step < 500; step++) {
      if (random.nextInt(15) == 0) {
        boolean isCut = random.nextBoolean();
        process.isDelayed = command -> isCut;
      }
      boolean wasPresent = map.containsKey("k");
      process.log.clear();
      if (random.nextInt(20) == 0) {
        long millis = random.nextLong(LEASE.toMillis() * (random.nextBoolean() ? 1 : 8) / 4);
        process.outage(Duration.ofMillis(millis));
        sinceOutage = 0;
        resumedAt = millis > 0.4 * LEASE.toMillis() ? process.nanos() : resumedAt;
      }
      pass(0.05);
      sinceOutage++;
      silent = process.log.stream().allMatch(Command.Expire.class::isInstance) ? silent + 1 : 0;
      if (map.containsKey("k")) {
        assertThat(Math.min(silent, sinceOutage))
            .as("late with seed %d", seed)
            .isLessThanOrEqualTo(22);
      }
      boolean wasRemoved =
          !map.containsKey("k") || process.log.stream().anyMatch(Command.Owned.class::isInstance);
      if (wasPresent && wasRemoved) {
        assertThat(process.nanos() - resumedAt)
            .as("early with seed %d", seed)
            .isGreaterThan(LEASE.toNanos() * 11 / 20);
      }
    }
  }

  @Test
  void aShortLeaseOfAnotherProcessCausesNoFurtherProbes() {
    process.structures.map("m").register("short", "up");
    register("up");
    process.isDelayed = command ->
        !(command instanceof Command.Renew renew) || renew.leaseMillis() == LEASE.toMillis();
    pass(1.1);
    assertThat(map.keys("", 10)).containsExactly("short");
    assertThat(process.log).filteredOn(Command.Expire.class::isInstance).hasSizeLessThan(10);
  }

  @Test
  void anElectionWithTheNameOfARegistrationStillLosesItsLeader() {
    Candidate candidate =
        structures.election(LockName.ofRegistration(1, 1).name()).campaign("ann");
    assertThat(candidate.isLeader()).isTrue();
    process.isDelayed = command -> true;
    pass(0.9);
    assertThat(candidate.isLeader()).isFalse();
  }

  @Test
  void anOutageStillEndsTheLeaseOfTheProcessAndItsEntries() throws Exception {
    register("up");
    ProcessLease lease = structures.processLease();
    map.withOwner(lease).set("owned", "old");
    process.outage(LEASE);
    assertThat(lease.isHeld()).isFalse();
    assertThat(map.withOwner(structures.processLease()).putIfAbsent("owned", "new"))
        .isNull();
    pass(3);
    assertThat(map.keys("", 10)).containsExactly("k", "owned");
  }

  @Test
  void aDeadProcessGoesOneLeaseAfterAnOutageAlsoAcrossASnapshot() throws Exception {
    register("up");
    process.isDelayed = command -> true;
    process.restoreSnapshot();
    pass(0.8);
    process.outage(LEASE);
    pass(0.95);
    assertThat(map.get("k")).isEqualTo("up");
    pass(0.15);
    assertThat(map.get("k")).isNull();
  }

  @Test
  void aQuickChangeOfLeaderRestartsNothingAndTheNewestValueReturns() {
    assertThat(register("up").update("draining")).isNotDone();
    pass(0);
    process.isDelayed = command -> true;
    pass(0.7);
    process.outage(LEASE.dividedBy(5));
    pass(0.35);
    assertThat(map.get("k")).isNull();
    process.isDelayed = command -> false;
    pass(0.1);
    assertThat(map.get("k")).isEqualTo("draining");
  }

  @Test
  void aHealthyRegistrationCostsTheLogOnlyRenewalsAndNothingAfterItsClose() {
    Registration<String> registration = register("up");
    process.log.clear();
    pass(10);
    assertThat(process.log).hasSize(40).allMatch(Command.Renew.class::isInstance);
    assertThat(structures.electionHolders("", 10)).isEmpty();
    registration.close();
    assertThat(map.get("k")).isNull();
    assertThat(registration.update("late")).isCompletedExceptionally();
    process.log.clear();
    process.reads = 0;
    pass(3);
    assertThat(process.log).isEmpty();
    assertThat(process.reads).isZero();
  }

  @Test
  void aRemovedEntryReturnsAndAForeignOneStaysEvenWithTheSameValue() {
    Registration<String> registration = register("up");
    map.delete("k");
    pass(0.25);
    assertThat(map.put("k", "draining")).isEqualTo("up");
    pass(3);
    assertThat(map.put("k", "up")).isEqualTo("draining");
    registration.close();
    pass(3);
    assertThat(map.get("k")).isEqualTo("up");
  }

  @Test
  void twoRegistrationsOfOneKeyDoNotFight() {
    register("first");
    Registration<String> second = register("second");
    Versioned<String> entry = map.getVersioned("k");
    pass(5);
    assertThat(map.getVersioned("k")).isEqualTo(new Versioned<>("second", entry.version()));
    second.close();
    pass(0.25);
    assertThat(map.get("k")).isEqualTo("first");
  }

  @Test
  void aLateWriteUndoesNeitherAnUpdateNorTheClose() {
    process.isDelayed = Command.Owned.class::isInstance;
    Registration<String> registration = register("old");
    CompletableFuture<Void> first = registration.whenReady();
    CompletableFuture<Void> second = registration.update("new");
    process.isDelayed = command -> false;
    pass(0.1);
    assertThat(CompletableFuture.allOf(first, second)).isCompleted();
    assertThat(process.apply(process.delayed.get(0)).isYes()).isFalse();
    assertThat(map.get("k")).isEqualTo("new");
    registration.close();
    process.delayed.forEach(process::apply);
    assertThat(map.get("k")).isNull();
  }

  @Test
  void aRefusalFailsTheFutureButNotTheRegistration() {
    process.apply(new Command.SetLimits(new Limits(10, 10, 10, 0, 1 << 20)));
    CompletableFuture<Void> ready = register("up").whenReady();
    pass(0);
    assertThatThrownBy(() -> ready.getNow(null)).hasCauseInstanceOf(LimitExceededException.class);
    process.apply(new Command.SetLimits(Limits.DEFAULT));
    pass(0.25);
    assertThat(map.get("k")).isEqualTo("up");
    assertThatThrownBy(() -> map.withTtl(LEASE).register("k", "v")).hasMessageContaining("withTtl");
  }

  @Test
  void aRegistrationWaitsForTheRaiseOfAnOldGroup() {
    process.version = 2;
    CompletableFuture<Void> ready = register("up").whenReady();
    pass(2);
    assertThat(ready).isNotDone();
    process.version = 3;
    pass(1);
    assertThat(ready).isCompleted();
    assertThat(map.get("k")).isEqualTo("up");
  }

  @Test
  void theCloseOfTheStructuresRemovesTheEntryAtOnce() {
    CompletableFuture<Void> update = register("up").update("never");
    CompletableFuture<?> closed = session.beginClose(Thread.currentThread());
    pass(0);
    assertThat(closed).isCompleted();
    assertThat(update).isCompletedExceptionally();
    assertThat(process.structures.map("m").size()).isZero();
    assertThatThrownBy(() -> register("again")).isInstanceOf(IllegalStateException.class);
  }

  private Registration<String> register(String value) {
    Registration<String> registration = map.register("k", value);
    pass(0);
    return registration;
  }

  private void pass(double leases) {
    process.advance(Duration.ofNanos((long) (leases * LEASE.toNanos())));
  }
}
