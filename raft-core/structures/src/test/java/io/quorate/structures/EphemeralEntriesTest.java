// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.structures.session.Session;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Entries that live as long as their process, in virtual time. */
class EphemeralEntriesTest {
  private final VirtualProcess process = new VirtualProcess();
  private final ReplicatedMap<String> map = process.structures.map("m");
  private final Structures other = new Structures(new Session(process, process, LEASE), null);

  @Test
  void theProcessLearnsOfTheLossFirstAndRegistersAgain() throws Exception {
    ProcessLease lease = process.structures.processLease();
    CompletableFuture<Integer> sizeAtLoss = lease.whenLost().thenApply(lost -> map.size());
    assertThat(map.withOwner(lease).transaction().put("a", "v").put("b", "v").commit())
        .isTrue();
    process.advance(LEASE.multipliedBy(5));
    process.restoreSnapshot();
    assertThat(process.structures.processLease()).isSameAs(lease);
    assertThat(other.electionHolders("", 10)).isEmpty();

    process.clockError = Duration.ofHours(-1);
    process.isDelayed = command -> true;
    process.advance(LEASE);
    assertThat(sizeAtLoss).isCompletedWithValue(2);
    assertThat(map.size()).isZero();
    process.isDelayed = command -> false;
    assertThatThrownBy(() -> map.withOwner(lease).set("a", "v"))
        .isInstanceOf(LockOwnershipLostException.class);
    map.withOwner(process.structures.processLease()).set("a", "again");
    process.advance(LEASE.multipliedBy(5));
    assertThat(map.get("a")).isEqualTo("again");
  }

  @Test
  void stagesThatBlockTakeABoundedNumberOfTasksAndAllRun() throws Exception {
    ProcessLease lease = process.structures.processLease();
    AtomicInteger blocked = new AtomicInteger();
    List<Integer> counts = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      var _ = lease.whenLost().thenRun(() -> {
        counts.add(blocked.incrementAndGet());
        process.advance(Duration.ZERO); // The other tasks run while this one has not returned.
        blocked.decrementAndGet();
      });
    }
    process.outage(LEASE);
    assertThat(counts).hasSize(300).contains(256).doesNotContain(257);
  }

  @Test
  void aCloseRemovesOnlyTheEntriesThatNobodyHasWrittenSince() throws Exception {
    ProcessLease lease = process.structures.processLease();
    List.of("own", "plain", "taken").forEach(key -> map.withOwner(lease).set(key, "v"));
    ReplicatedMap<String> elsewhere = other.map("m");
    assertThatThrownBy(() -> elsewhere.withOwner(lease))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(elsewhere.putIfAbsent("own", "w")).isEqualTo("v");
    elsewhere.set("plain", "w");
    elsewhere.withOwner(other.processLease()).set("taken", "w");
    CompletableFuture<Void> lost = lease.whenLost();
    CompletableFuture<?> closed = process.session.beginClose(Thread.currentThread());
    process.advance(Duration.ZERO);
    assertThat(CompletableFuture.allOf(lost, closed)).isCompleted();
    assertThat(elsewhere.keys("", 10)).containsExactly("plain", "taken");
    assertThatThrownBy(process.structures::processLease).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void manyEntriesVanishInStepsAlsoAcrossASnapshotAndWhenClocksAreSetBack() throws Exception {
    ReplicatedMap<String> owned = map.withOwner(process.structures.processLease());
    for (int i = 1000; i < 3500; i++) {
      owned.set("k" + i, "v");
    }
    process.clockError = Duration.ofHours(-1);
    process.pause(LEASE);
    assertThat(map.size()).isEqualTo(1500);
    process.restoreSnapshot();
    assertThat(map.putIfAbsent("k3499", "successor")).isNull();
    process.advance(Duration.ofMillis(20));
    assertThat(map.size()).isEqualTo(500);
    process.advance(Duration.ofMillis(20));
    assertThat(map.keys("", 10)).containsExactly("k3499");
    assertNoFurtherStep();
  }

  @Test
  void aWriteThatReplacesTheLastOrphanEndsTheSteps() throws Exception {
    ReplicatedMap<String> owned = map.withOwner(process.structures.processLease());
    for (int i = 1000; i <= 2000; i++) {
      owned.set("k" + i, "v");
    }
    process.pause(LEASE);
    map.set("k2000", "successor");
    process.advance(Duration.ofMillis(20));
    assertNoFurtherStep();
    assertThat(map.keys("", 10)).containsExactly("k2000");
  }

  @Test
  void aTimeToLiveThatRemovesTheLastOrphanEndsTheSteps() throws Exception {
    ReplicatedMap<String> owned =
        map.withOwner(process.structures.processLease()).withTtl(LEASE.plusMillis(5));
    for (int i = 1000; i <= 2000; i++) {
      owned.set("k" + i, "v");
    }
    process.pause(LEASE);
    process.advance(Duration.ofMillis(20));
    assertNoFurtherStep();
  }

  @Test
  void anElectionOfAnyNameWorksBeforeTheRaise() {
    process.version = 2;
    Candidate candidate = other.election(LockName.ofProcess(1, 1).name()).campaign("ann");
    process.advance(Duration.ZERO);
    assertThat(candidate.isLeader()).isTrue();
  }

  private void assertNoFurtherStep() {
    process.log.clear();
    process.advance(LEASE);
    assertThat(process.log).noneMatch(Command.Expire.class::isInstance);
  }
}
