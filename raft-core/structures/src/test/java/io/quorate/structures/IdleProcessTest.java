// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.OverloadedException;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a process costs while nothing changes, and the times that it must still keep, in virtual
 * time.
 */
class IdleProcessTest {
  private static final Duration LEASE = Structures.DEFAULT_LEASE;

  private final VirtualProcess process = new VirtualProcess();
  private final List<Long> renewedAt = new ArrayList<>();

  @Test
  void processesThatStartAtAnyTimeRenewAndReadAtTheSameMoments() {
    for (int i = 0; i < 50; i++) {
      Structures structures = start(LEASE);
      structures.map("m").register("k" + i, "up");
      structures.addConnectionListener(state -> {});
      assertThat(structures.leasedLock("h" + i).withAutoRenewal().tryAcquire()).isPresent();
      process.advance(ofMillis(97));
    }
    recordRenewals();
    List<Long> readAt = new ArrayList<>();
    process.readFailure = question -> {
      readAt.add(process.nanos());
      return null;
    };
    process.advance(LEASE);
    assertThat(renewedAt).hasSize(50 * 2 * 4);
    assertThat(Set.copyOf(renewedAt)).hasSizeLessThanOrEqualTo(20);
    assertThat(readAt).hasSize(50 * 4).isSubsetOf(renewedAt);
  }

  @ParameterizedTest
  @ValueSource(longs = {-3000, -800, 0, 750, 1500, 2250, 3000})
  void aConnectionListenerReadsWithTheRenewalsWheneverItWasAdded(long laterMillis) {
    Structures structures = start(LEASE);
    Runnable register = () -> structures.map("m").register("k", "up");
    Runnable listen = () -> structures.addConnectionListener(state -> {});
    (laterMillis < 0 ? listen : register).run();
    process.advance(ofMillis(Math.abs(laterMillis)));
    (laterMillis < 0 ? register : listen).run();
    process.advance(LEASE);
    recordRenewals();
    List<Long> readAt = new ArrayList<>();
    process.readFailure = question -> {
      readAt.add(process.nanos());
      return null;
    };
    process.advance(ofMinutes(1));
    assertThat(readAt).hasSize(16).isEqualTo(renewedAt);
  }

  @ParameterizedTest
  @ValueSource(longs = {100, 15_000, 3_600_000})
  void noWallClockDelaysARenewalOrTheNewsOfALoss(long leaseMillis) throws Exception {
    for (int seed = 0; seed < 20; seed++) {
      new IdleProcessTest().holdWhileTheWallClockJumps(ofMillis(leaseMillis), seed);
    }
  }

  private void holdWhileTheWallClockJumps(Duration lease, int seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    process.advance(Duration.ofNanos(random.nextLong(lease.toNanos())));
    renewedAt.add(process.nanos());
    CompletableFuture<Void> lost = seed % 2 == 0
        ? start(lease).processLease().whenLost()
        : start(lease).leasedLock("h").withAutoRenewal().acquire().whenLost();
    CompletableFuture<Long> lostAt = lost.thenApply(_ -> process.nanos());
    recordRenewals();
    for (int step = 0; step < 80; step++) {
      if (step == 60) {
        assertThat(lost).isNotDone();
        process.isDelayed = command -> true;
      }
      process.clockError = Duration.ofNanos(random.nextLong(-lease.toNanos(), lease.toNanos()));
      process.advance(lease.dividedBy(13));
    }
    for (int i = 1; i < renewedAt.size(); i++) {
      assertThat(renewedAt.get(i) - renewedAt.get(i - 1))
          .as("seed %d", seed)
          .isBetween(lease.toNanos() / 5, lease.toNanos() / 4);
    }
    assertThat(lostAt).isDone();
    assertThat(lostAt.join() - renewedAt.getLast()).isLessThanOrEqualTo(lease.toNanos() * 9 / 10);
  }

  @Test
  void aRegistrationAndListenersNeitherReadNorRepeatTheirWatches() {
    process.endsWatches = true;
    ReplicatedMap<String> map = start(LEASE).map("m");
    map.register("k", "up");
    map.addListener("setting", state -> {});
    map.addPrefixListener("other/", (key, state) -> {});
    process.advance(ofSeconds(30));
    process.reads = 0;
    process.watchesBegun = 0;
    process.advance(ofMinutes(1));
    assertThat(process.reads).isZero();
    assertThat(process.watchesBegun).isZero();
  }

  @Test
  void theTimerWakesOnlyToSendARequestAndToSeeItsAnswer() throws Exception {
    Structures structures = start(LEASE);
    structures.processLease();
    structures.addConnectionListener(state -> {});
    process.advance(LEASE);
    AtomicInteger tasks = new AtomicInteger();
    process.beforeSchedule = tasks::incrementAndGet;
    process.advance(ofMinutes(1));
    int ofTheServer = 6;
    assertThat(tasks).hasValueLessThanOrEqualTo(2 * (16 + 16) + ofTheServer);
  }

  @Test
  void theLockOfAnEndedThreadIsFreedAlthoughTheTimerSlept() throws Exception {
    Structures structures = start(Duration.ofHours(1));
    structures.processLease();
    process.advance(ofMinutes(4));
    Thread holder = new Thread(structures.lock("a")::lock);
    holder.start();
    holder.join();
    assertThat(process.isTaken(VirtualProcess.LOCK)).isTrue();
    process.advance(ofMinutes(6));
    assertThat(process.isTaken(VirtualProcess.LOCK)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(longs = {15, 3600})
  void anOverloadThatOnlyRenewalsPassIsReportedInTime(long leaseSeconds) {
    Structures structures = start(ofSeconds(leaseSeconds));
    Duration period = ofMillis(Math.min(5000, leaseSeconds * 250));
    AtomicReference<ConnectionState> state = new AtomicReference<>();
    structures.map("m").register("k", "up");
    structures.addConnectionListener(state::set);
    for (int calm = 1000; calm < 7000; calm += 170) {
      process.readFailure = question -> null;
      process.advance(ofMillis(calm));
      process.readFailure = question -> new OverloadedException("full");
      process.advance(period);
      assertThat(state).hasValue(ConnectionState.CONNECTED);
      process.advance(period);
      assertThat(state).hasValue(ConnectionState.DISCONNECTED);
    }
  }

  private Structures start(Duration lease) {
    return new Structures(new Session(process, process, lease), null);
  }

  private void recordRenewals() {
    process.isDelayed = command -> {
      if (command instanceof Command.Renew || command instanceof Command.RenewHandle) {
        renewedAt.add(process.nanos());
      }
      return false;
    };
  }
}
