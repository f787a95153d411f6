// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.SimulatedApplication.ELECTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.structures.lease.Lease;
import io.quorate.structures.lease.LeaseExpirer;
import io.quorate.structures.lease.LeaseKeeper;
import io.quorate.structures.request.Failures;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.MapKey;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.world.ResidentHost;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the structures must achieve in a cluster that has recovered from its faults. */
record LeaseDrills(
    ResidentHost<Command, Result, StructuresMachine> host,
    LeaseOracle oracle,
    List<SimulatedApplication> members,
    List<SimulatedApplication> remote,
    List<String> keysOfEndedProcesses,
    Supplier<SimulatedApplication> newRemote) {

  /** More writes than the window of a simulated session, or than the small budget of a server. */
  private static final int BURST = 40;

  void run(LeaseWorkload.Scope scope, SplittableRandom random) {
    Settings settings = host.settings();
    // Without these, a removed server may depose each leader, or nobody may replace one.
    if (!settings.preVote() || !settings.timers()) {
      return;
    }
    if (scope == LeaseWorkload.Scope.EVERYTHING) {
      drillLocksAndListeners(settings);
    } else {
      theEntriesOfEndedProcessesAreGone();
    }
    if (host.isVersionBlocked(3)) {
      host.count("no registrations, because a dead member blocks their version");
    } else if (hasRoomForSessions(settings) && !host.hasUndoneCommands()) {
      new OutageDrill(host, oracle, running()).run(random);
    }
  }

  private void drillLocksAndListeners(Settings settings) {
    listenersEndAtTheNewestState();
    if (hasRoomForSessions(settings)) {
      theLockOfADeadHolderBecomesFree();
    }
    theEntriesOfEndedProcessesAreGone();
    if (loadsServer(settings)) {
      aHolderOutlastsItsOwnLoad(members.get((int) (settings.seed() % members.size())), "embedded");
    } else if (loadsClient(settings)) {
      aHolderOutlastsItsOwnLoad(newRemote.get(), "remote");
    }
  }

  /** Returns whether a burst fills the budget of a server. */
  static boolean loadsServer(Settings settings) {
    return settings.preVote() && settings.timers() && settings.maxPendingBytes() < 10_000;
  }

  /** Returns whether a request has time for a backlog, and for attempts on random servers. */
  static boolean loadsClient(Settings settings) {
    return settings.preVote()
        && settings.timers()
        && !loadsServer(settings)
        && hasRoomForSessions(settings)
        && settings.requestMillis() >= 5 * settings.electionMillis();
  }

  /** With few sessions, remote processes end each other's. */
  private static boolean hasRoomForSessions(Settings settings) {
    return settings.clientSessions() > 10;
  }

  private List<SimulatedApplication> running() {
    return Stream.concat(members.stream(), remote.stream())
        .filter(
            each -> each.home.process.isAlive() && !each.home.session.scope().isClosing())
        .toList();
  }

  private void listenersEndAtTheNewestState() {
    List<SimulatedApplication> running = running();
    host.runUntil(
        () -> running.stream()
            .allMatch(each -> each.ready.values().stream().allMatch(CompletableFuture::isDone)
                && each.heard.equals(newest())
                && each.copies.equals(entries(each))),
        3 * lease());
    for (SimulatedApplication each : running) {
      assertThat(each.heard).as("stale listener: %s", each.home).isEqualTo(newest());
      assertThat(each.copies).as("stale listener of a map: %s", each.home).isEqualTo(entries(each));
      each.ready
          .values()
          .forEach(
              ready -> assertThat(ready).as("listener not ready: %s", each.home).isCompleted());
      host.count("listeners checked");
    }
    for (SimulatedApplication each : running) {
      BooleanSupplier servesWhileLeading = () ->
          each.services == each.candidates.stream().filter(Candidate::isLeader).count();
      host.runUntil(servesWhileLeading, lease());
      assertThat(servesWhileLeading.getAsBoolean())
          .as("lost callback: %s", each.home)
          .isTrue();
    }
  }

  private Map<String, Long> newest() {
    StructuresMachine state = host.leaderState();
    Map<String, Long> newest = new HashMap<>();
    if (state != null) {
      newest.put(ELECTION.name(), state.answer(new Question.Holder(ELECTION)).number());
      for (int i = 0; i < SimulatedApplication.KEYS; i++) {
        MapKey key = new MapKey(SimulatedApplication.MAP, "k" + i);
        newest.put(key.key(), state.answer(new Question.Lookup(key)).number());
      }
    }
    return newest;
  }

  private Map<String, Map<String, Long>> entries(SimulatedApplication application) {
    NavigableMap<String, Long> all = new TreeMap<>(entries());
    Map<String, Map<String, Long>> byPrefix = new TreeMap<>();
    application
        .copies
        .keySet()
        .forEach(prefix -> byPrefix.put(prefix, all.subMap(prefix, prefix + "~")));
    return byPrefix;
  }

  private Map<String, Long> entries() {
    StructuresMachine state = host.leaderState();
    Map<String, Long> entries = new HashMap<>();
    if (state != null) {
      for (String key :
          state.answer(new Question.Keys(SimulatedApplication.MAP, "", 1000)).texts()) {
        MapKey full = new MapKey(SimulatedApplication.MAP, key);
        entries.put(key, state.answer(new Question.Lookup(full)).number());
      }
    }
    return entries;
  }

  private void theLockOfADeadHolderBecomesFree() {
    SimulatedApplication holder = newRemote.get();
    var _ = take(holder, "dead");
    boolean hasEntry = !host.isVersionBlocked(3);
    if (hasEntry) {
      register(holder, "dead");
    }
    SimulatedApplication waiter = members.get(0);
    CompletableFuture<Lease> next = waiter.acquire(waiter.request("dead", true));
    host.runUntil(() -> false, lease() / 3);
    holder.home.process.kill();
    host.runUntil(() -> next.isDone() && isGone("dead"), expiryNanos());
    assertThat(isGone("dead")).as("stuck entry: that of a dead process").isTrue();
    host.count(hasEntry ? "entry of a dead process gone" : "a dead member blocks entries");
    assertThat(next).as("stuck lock: that of a dead holder").isCompleted();
    host.count("dead holder replaced");
  }

  /** Tries again, because a write can time out in a sound cluster too. */
  private void register(SimulatedApplication application, String key) {
    long end = host.now() + 6 * lease();
    CompletableFuture<?> written;
    int attempts = 0;
    do {
      written = application.register(key);
      host.runUntil(written::isDone, end - host.now());
    } while (written.isCompletedExceptionally() && host.now() < end && ++attempts < 20);
    assertThat(written).as("refused registration").isCompleted();
  }

  /** The time counts from the recovery, because a server that restarts begins each lease anew. */
  private void theEntriesOfEndedProcessesAreGone() {
    if (keysOfEndedProcesses.isEmpty() || host.hasUndoneCommands()) {
      return;
    }
    host.runUntil(() -> keysOfEndedProcesses.stream().allMatch(this::isGone), expiryNanos());
    assertThat(keysOfEndedProcesses)
        .as("stuck entry: its process ended during the faults")
        .allMatch(this::isGone);
    host.count("entries of ended processes gone");
  }

  private boolean isGone(String key) {
    StructuresMachine state = host.leaderState();
    return state != null
        && !state
            .answer(new Question.Contains(new MapKey(SimulatedApplication.SERVICES, key)))
            .isYes();
  }

  private long expiryNanos() {
    return lease() + LeaseExpirer.FOLLOWER_DELAY_NANOS + 2 * host.settings().electionNanos();
  }

  private void aHolderOutlastsItsOwnLoad(SimulatedApplication holder, String place) {
    Lease lease = take(holder, "loaded");
    LeaseKeeper keeper = holder.home.session.keeper();
    AtomicCounter counter = holder.home.structures.counter("load").withFence(lease.fence());
    List<CompletableFuture<Long>> writes = new ArrayList<>();
    holder.home.renewalsWithoutResult = 0;
    holder.home.beforeRenewal = () -> holder.burst(place.equals("remote") ? 4 * BURST : BURST);
    host.runUntil(() -> !keeper.keepOrLose(lease), 3 * lease() / 2);
    holder.home.beforeRenewal = () -> {};
    // A snapshot does not tell whether a renewal in it has succeeded, so giving up is right.
    if (!keeper.keepOrLose(lease) && holder.home.renewalsWithoutResult >= 2) {
      host.count("lost on a server that gets only snapshots");
      return;
    }
    assertThat(keeper.keepOrLose(lease)).as("lost to its own load: %s", place).isTrue();

    for (int i = 0; i < BURST; i++) {
      writes.add(counter.incrementAndGetAsync());
    }
    CompletableFuture<Boolean> release = keeper.release(lease);
    writes.add(release.thenApply(_ -> 0L));
    host.runUntil(() -> writes.stream().allMatch(CompletableFuture::isDone), 4 * lease());
    assertThat(release).as("refused release: %s", place).isCompletedWithValue(true);
    assertThat(writes)
        .as("overtaken write: %s", place)
        .noneMatch(write -> write
            .handle((_, e) -> e != null && Failures.unwrap(e) instanceof LockOwnershipLostException)
            .getNow(true));
    host.count("load outlasted, " + place);
  }

  private Lease take(SimulatedApplication application, String lock) {
    CompletableFuture<Lease> lease = application.acquire(application.request(lock, true));
    host.runUntil(lease::isDone, 3 * lease());
    assertThat(lease).as("stuck lock: a free one").isCompleted();
    return lease.join();
  }

  private long lease() {
    return oracle.lease.toNanos();
  }
}
