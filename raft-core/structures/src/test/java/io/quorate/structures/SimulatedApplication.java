// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.client.HeldLock;
import io.quorate.structures.lease.Acquisition;
import io.quorate.structures.lease.Lease;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Question;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The user's code in one simulated process. It locks, campaigns, listens and writes at random. */
@SuppressWarnings("FutureReturnValueIgnored") // Requests may fail, and the oracle sees them all.
final class SimulatedApplication {
  static final LockName ELECTION = new LockName(true, "leader");
  static final String MAP = "map";
  static final int KEYS = 2;
  static final String SERVICES = "services";

  final SimulatedSession home;

  /** The last version or token that each listener was told, by its key or election. */
  final Map<String, Long> heard = new HashMap<>();

  /** The versions of the present entries, as the listener of each prefix was told. */
  final Map<String, Map<String, Long>> copies = new TreeMap<>();

  /** The future of {@code whenReady} for the present listener of each prefix. */
  final Map<String, CompletableFuture<Void>> ready = new TreeMap<>();

  /** The keys of all ephemeral entries that this process has tried to write. */
  final List<String> registered = new ArrayList<>();

  /** The newest value of each registration by its key, or null after its close. */
  final Map<String, String> announced = new TreeMap<>();

  /** The services that have started and not stopped. */
  int services;

  final List<Candidate> candidates = new ArrayList<>();

  private final LeaseOracle oracle;
  private final SplittableRandom random;
  private final BooleanSupplier isChaos;
  private final Supplier<Structures> anyProcess;

  SimulatedApplication(
      SimulatedSession home,
      LeaseOracle oracle,
      SplittableRandom random,
      BooleanSupplier isChaos,
      Supplier<Structures> anyProcess) {
    this.anyProcess = anyProcess;
    this.home = home;
    this.oracle = oracle;
    this.random = random;
    this.isChaos = isChaos;
  }

  void start() {
    for (int i = 0; i < KEYS; i++) {
      String key = "k" + i;
      home.structures.map(MAP).addListener(key, state -> heard.put(key, state.version()));
    }
    List.of("k0", "k", "ttl-", "").forEach(this::listen);
    LeaderElection election = home.structures.election(ELECTION.name());
    election.addListener(leader ->
        heard.put(ELECTION.name(), leader.map(LeaderElection.Leader::fence).orElse(0L)));
    later(1, () -> campaign(election));
    later(0.2, this::lock);
    later(0.5, this::lock);
    later(0.5, this::takeHandle);
    later(2, this::writeWithTtl);
    later(0.5, this::register);
    later(0.5, this::transact);
    later(0.5, () -> List.of("device0", "device1").forEach(this::keepHandle));
  }

  /**
   * Waits for version 3, which a real group has from its first entry. A registration could
   * otherwise get a claim of version 1, which ends by the wall clocks.
   */
  void startRegistrations() {
    later(
        0.3,
        () -> home.structures
            .map(SERVICES)
            .transaction()
            .remove("none")
            .commitAsync()
            .whenComplete((_, failure) ->
                later(0.1, failure == null ? this::announce : this::startRegistrations)));
  }

  /** Follows a prefix with one listener after another, which join and leave the shared feeds. */
  private void listen(String prefix) {
    Map<String, Long> copy = new HashMap<>();
    copies.put(prefix, copy);
    Subscription subscription = home.structures
        .map(MAP)
        .addPrefixListener(
            prefix,
            (key, state) ->
                copy.compute(key, (k, old) -> state.isPresent() ? state.version() : null));
    ready.put(prefix, subscription.whenReady());
    later(4, () -> {
      subscription.close();
      listen(prefix);
    });
  }

  /** Requests a lock, and tells the oracle about the grant. */
  CompletableFuture<Lease> acquire(Acquisition acquisition) {
    return acquisition.result.thenApply(granted -> {
      Lease lease = granted.orElseThrow();
      oracle.holds(home, lease.lock, () -> home.session.keeper().keepOrLose(lease));
      oracle.granted(lease.lock, lease.fence(), lease.id);
      return lease;
    });
  }

  Acquisition request(String name, boolean waits) {
    return Acquisition.start(
        home.session.acquisitions(),
        new Acquisition.Wish(new LockName(false, name), waits, "", null));
  }

  /** Begins writes to a counter, without waiting for them. */
  void burst(int writes) {
    for (int i = 0; i < writes; i++) {
      var _ = home.structures.counter("load").incrementAndGetAsync();
    }
  }

  private void lock() {
    Acquisition acquisition = request("lock" + random.nextInt(3), random.nextInt(4) > 0);
    if (random.nextInt(3) == 0) {
      later(0.5, acquisition::giveUp);
    }
    var _ = acquire(acquisition).whenComplete((lease, failure) -> {
      if (failure != null) {
        later(0.2, this::lock);
      } else {
        later(random.nextInt(3) == 0 ? 3 : 0.2, () -> unlock(lease));
      }
    });
  }

  private void unlock(Lease lease) {
    burst(random.nextInt(6) == 0 ? 30 : 0);
    var _ = home.session.keeper().release(lease).whenComplete((_, _) -> later(0.2, this::lock));
  }

  private void takeHandle() {
    LockName name = new LockName(false, "lock" + random.nextInt(3));
    LeasedLock fixed = home.structures
        .leasedLock(name.name())
        .withLease(oracle.lease.dividedBy(random.nextInt(1, 4)));
    LeasedLock lock = random.nextBoolean() ? fixed : fixed.withAutoRenewal();
    var _ = lock.tryAcquireAsync(oracle.lease).whenComplete((granted, failure) -> {
      if (failure == null && granted.isPresent() && granted.get().isHeld()) {
        LockHandle handle = granted.get();
        long fence = handle.getFence();
        BooleanSupplier counts = () -> handle.isHeld() && !oracle.isReleased(fence);
        oracle.holds(home, name, counts);
        askForHolder(name, fence, counts);
        oracle.granted(name, fence, fence);
        later(0.3, () -> anyProcess.get().leasedLock(name.name()).renewAsync(fence));
        later(1, () -> {
          switch (random.nextInt(3)) {
            case 0 -> handle.releaseAsync();
            case 1 -> anyProcess.get().leasedLock(name.name()).releaseAsync(fence);
            default -> home.propose(new Command.RevokeHandle(name.name(), fence));
          }
        });
      }
      later(1, this::takeHandle);
    });
  }

  private void askForHolder(LockName lock, long fence, BooleanSupplier counts) {
    Question question = random.nextBoolean()
        ? new Question.HolderDetails(lock)
        : new Question.Holders(false, "", 100);
    home.read(question).thenAccept(page -> {
      if (home.process.isAlive() && counts.getAsBoolean()) {
        oracle.require(
            HeldLock.read(page.value()).stream()
                .anyMatch(held -> held.name().equals(lock.name()) && held.fence() == fence),
            "a holder is listed");
      }
    });
  }

  private void campaign(LeaderElection election) {
    CompletableFuture<Candidate> self = new CompletableFuture<>();
    self.complete(election.campaign(home.toString(), fence -> {
      Candidate candidate = self.getNow(null);
      oracle.holds(home, ELECTION, () -> candidate.getFence() == fence);
      later(2, () -> {
        candidate.close();
        later(1, () -> campaign(election));
      });
      services++;
      return () -> services--;
    }));
    candidates.add(self.getNow(null));
  }

  private void keepHandle(String name) {
    LockName lock = new LockName(false, name);
    home.structures.leasedLock(name).withAutoRenewal().acquireAsync().thenAccept(handle -> {
      if (handle.isHeld()) {
        oracle.holds(home, lock, handle::isHeld);
        oracle.granted(lock, handle.getFence(), handle.getFence());
      }
    });
  }

  /** Writes an ephemeral entry, and completes with its lease. */
  CompletableFuture<ProcessLease> register(String key) {
    registered.add(key);
    return home.session
        .processLeases()
        .get()
        .thenApply(claim -> new ProcessLease(home.session, claim))
        .thenCompose(lease -> home.structures
            .map(SERVICES)
            .withOwner(lease)
            .setAsync(key, "v")
            .thenApply(written -> lease));
  }

  /** Takes a new key each time, because a write with an unknown outcome can arrive late. */
  private void register() {
    String key = "instance" + random.nextLong();
    register(key).whenComplete((lease, failure) -> {
      if (failure == null) {
        lookFor(key, lease);
        lease.whenLost().thenRun(() -> later(0.1, this::register));
      } else {
        later(0.5, this::register);
      }
    });
  }

  void announce() {
    String key = "announced" + random.nextLong();
    registered.add(key);
    announced.put(key, "first");
    changeLater(key, home.structures.map(SERVICES).register(key, "first"));
  }

  private void changeLater(String key, Registration<String> registration) {
    later(1, () -> {
      int action = random.nextInt(8);
      if (action == 0) {
        registration.close();
        announced.put(key, null);
        announce();
        return;
      } else if (action < 3) {
        anyProcess.get().map(SERVICES).deleteAsync(key);
      } else {
        announced.put(key, "v" + random.nextLong());
        registration.update(announced.get(key));
      }
      changeLater(key, registration);
    });
  }

  /** Reads in any process, because the owner may be cut off. */
  private void lookFor(String key, ProcessLease lease) {
    anyProcess.get().map(SERVICES).getAsync(key).thenAccept(value -> {
      if (home.process.isAlive() && lease.isHeld()) {
        oracle.require(value != null, "a live entry exists");
      }
    });
    if (lease.isHeld()) {
      later(0.4, () -> lookFor(key, lease));
    }
  }

  /** Each write leaves the same value in the head and in one further key. */
  private void transact() {
    ReplicatedMap<String> map = home.structures.map("pairs");
    map.getByPrefixAsync("").thenAccept(seen -> {
      long values = seen.values().stream().map(Versioned::value).distinct().count();
      oracle.require(seen.isEmpty() || (seen.size() == 2 && values == 1), "a write is whole");
      String value = "v" + random.nextLong();
      String next = "tail" + random.nextInt(1000);
      MapTransaction<String> write = map.transaction().put("head", value).put(next, value);
      seen.keySet().stream()
          .filter(key -> !key.equals("head") && !key.equals(next))
          .forEach(write::remove);
      write.ifUnchanged("head", seen.getOrDefault("head", new Versioned<>(null, 0)));
      later(0.1, write::commitAsync);
    });
    later(1, this::transact);
  }

  /** Writes a key that nobody else uses, and listens until it has expired. */
  private void writeWithTtl() {
    String key = "ttl" + random.nextLong();
    Duration ttl = oracle.lease.dividedBy(2);
    long sentAt = home.nanos();
    ReplicatedMap<String> map = home.structures.map(MAP);
    var _ = map.withTtl(ttl).setAsync(key, "v").thenRun(() -> {
      CompletableFuture<Subscription> own = new CompletableFuture<>();
      own.complete(map.addListener(key, state -> {
        if (!state.isPresent()) {
          oracle.requireOver("the entry " + key, sentAt + ttl.toNanos());
          own.getNow(null).close();
        }
      }));
    });
    later(2, this::writeWithTtl);
  }

  /** Runs a step after at most so many leases, unless the chaos has ended or the session closes. */
  private void later(double leases, Runnable step) {
    home.schedule(
        () -> {
          if (isChaos.getAsBoolean() && !home.session.scope().isClosing()) {
            step.run();
          }
        },
        random.nextLong((long) (leases * oracle.lease.toNanos())));
  }
}
