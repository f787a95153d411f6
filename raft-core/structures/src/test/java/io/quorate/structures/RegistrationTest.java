// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.structures.session.Session;
import io.quorate.structures.state.Command;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries that keep themselves alive, in virtual time. */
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
    process.version = 2;
    CompletableFuture<Void> ready = register("up").whenReady();
    pass(0);
    assertThatThrownBy(() -> ready.getNow(null))
        .hasCauseInstanceOf(UnsupportedOperationException.class);
    process.version = 3;
    pass(0.25);
    assertThat(map.get("k")).isEqualTo("up");
    assertThatThrownBy(() -> map.withTtl(LEASE).register("k", "v")).hasMessageContaining("withTtl");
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
