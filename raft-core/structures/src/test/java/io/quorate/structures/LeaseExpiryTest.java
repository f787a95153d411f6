// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LEASE;
import static io.quorate.structures.VirtualProcess.LOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.structures.lease.LeaseExpirer;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** No wall clock ends or prolongs a lease of version 2. In virtual time. */
@SuppressWarnings("LockNotBeforeTry") // No test leaves anything behind.
class LeaseExpiryTest {
  private static final Duration MOMENT = Duration.ofMillis(2);
  private static final ClaimId DEAD = new ClaimId(1, 1);

  private final VirtualProcess process = new VirtualProcess();

  @Test
  void aJumpOfAllClocksEndsNoLockAndNoLeadership() {
    FencedLock lock = process.structures.lock(LOCK.name());
    long fence = lock.lockAndGetFence();
    Candidate candidate = process.structures.election("e").campaign("ann");
    for (int hours = 1; hours < 20; hours++) {
      process.clockError = Duration.ofHours(hours);
      process.advance(LEASE.dividedBy(3));
      assertThat(lock.isCurrent(fence)).isTrue();
      assertThat(process.structures.election("e").getLeader().orElseThrow().fence())
          .isEqualTo(candidate.getFence());
    }
  }

  @Test
  void aDeadHoldersLockIsFreeAfterOneLeaseWhileTheClocksAreSetBack() {
    process.clockError = Duration.ofHours(1);
    dieWith(LEASE);
    process.clockError = Duration.ZERO;
    requireFreeAfter(LEASE);
  }

  @Test
  void anElectionProlongsNoLease() {
    process.isLeader = false;
    dieWith(LEASE);
    process.advance(LEASE.dividedBy(2));
    process.isLeader = true;
    requireFreeAfter(LEASE.dividedBy(2));
  }

  @Test
  void aRenewalAtTheStartOfARoundCausesNoSecondRequestInFlight() {
    LeaseExpirer expirer = new LeaseExpirer(process);
    CompletableFuture<Boolean> first = new CompletableFuture<>();
    AtomicInteger proposals = new AtomicInteger();
    BooleanSupplier renewAndLead = () -> {
      if (proposals.get() == 0) {
        expirer.onRenewed(new ClaimId(1, 2), 2, 1);
      }
      return true;
    };
    expirer.start(new LeaseExpirer.Server(
        command -> proposals.incrementAndGet() == 1 ? first : new CompletableFuture<>(),
        renewAndLead));
    expirer.onRenewed(DEAD, 1, 1);
    process.advance(LEASE);
    assertThat(proposals).hasValue(1);

    expirer.onEnded(DEAD);
    first.complete(true);
    process.advance(MOMENT);
    assertThat(proposals).as("the other lease ends too").hasValue(2);
  }

  @Test
  void aRoundThatThrowsIsLoggedAndRepeated() {
    LeaseExpirer expirer = new LeaseExpirer(process);
    AtomicInteger proposals = new AtomicInteger();
    expirer.start(new LeaseExpirer.Server(
        command -> {
          if (proposals.incrementAndGet() == 1) {
            throw new IllegalStateException("broken");
          }
          return new CompletableFuture<>();
        },
        () -> true));
    expirer.onRenewed(DEAD, 1, 1);
    List<String> lines = new ArrayList<>();
    SafeLogger.redirect(lines::add, () -> process.advance(LEASE));
    assertThat(lines).singleElement().asString().contains("ERROR", "broken");
    assertThat(proposals).hasValue(2);
  }

  @Test
  void aFollowerEndsALeaseThatItsLeaderHasMissed() {
    process.isLeader = false;
    dieWith(LEASE);
    requireFreeAfter(LEASE.plusNanos(LeaseExpirer.FOLLOWER_DELAY_NANOS));
  }

  @Test
  void aRenewalVoidsAnExpiryInFlight() {
    dieWith(LEASE);
    process.apply(new Command.Renew(1, LEASE.toMillis(), List.of(new Command.Renewal(1, 0))));
    process.apply(new Command.Expire(List.of(new Command.Expiry(DEAD, 1, 0))));
    process.apply(new Command.Expire(List.of(new Command.Expiry(DEAD, 1, 5))));
    requireFreeAfter(LEASE);
  }

  @Test
  void aRestartCountsAShortLeaseAnew() throws Exception {
    dieWith(LEASE);
    process.advance(LEASE.dividedBy(2));
    process.restoreSnapshot();
    requireFreeAfter(LEASE);
  }

  @Test
  void aRestartProlongsALongLeaseByLessThanAMinute() throws Exception {
    dieWith(Duration.ofHours(1));
    process.advance(Duration.ofMinutes(40).plusSeconds(30));
    process.restoreSnapshot();
    requireFreeAfter(Duration.ofMinutes(20));
  }

  @Test
  void aLargeDriftStretchesTheLease() {
    process.expirer.onStart(0.55);
    dieWith(LEASE);
    requireFreeAfter(LEASE.multipliedBy(2));
  }

  @Test
  void aClaimOfVersion1ChangesItsRuleWithItsNextRenewal() {
    process.version = 1;
    FencedLock lock = process.structures.lock("alive");
    long fence = lock.lockAndGetFence();
    dieWith(LEASE);
    process.version = 2;
    process.advance(LEASE.dividedBy(2));
    process.clockError = Duration.ofHours(1);
    process.advance(MOMENT);
    assertThat(lock.isCurrent(fence)).isTrue();
    assertThat(process.isTaken(LOCK)).isFalse();
  }

  @Test
  void aGroupOfVersion1GetsNoNewCommand() {
    process.version = 1;
    dieWith(LEASE);
    requireFreeAfter(LEASE);
    process.advance(Duration.ofMinutes(2));
    assertThat(process.log).allMatch(command -> command.version() == 1);
  }

  @Test
  void manyLeasesEndInFewCommands() {
    for (int i = 0; i < 2500; i++) {
      process.apply(new Command.Acquire(
          new ClaimId(1, i), new LockName(false, "l" + i), LEASE.toMillis(), false, ""));
    }
    process.log.clear();
    process.advance(LEASE.plus(MOMENT));
    assertThat(process.log).hasSize(3);
    assertThat(process.isTaken(new LockName(false, "l2499"))).isFalse();
  }

  private void dieWith(Duration lease) {
    process.apply(new Command.Acquire(DEAD, LOCK, lease.toMillis(), false, ""));
  }

  private void requireFreeAfter(Duration time) {
    process.advance(time.minus(MOMENT));
    assertThat(process.isTaken(LOCK)).isTrue();
    process.advance(MOMENT.multipliedBy(2));
    assertThat(process.isTaken(LOCK)).isFalse();
  }
}
