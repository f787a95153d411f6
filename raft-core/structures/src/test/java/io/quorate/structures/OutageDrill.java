// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.structures.state.Command;
import io.quorate.structures.state.MapKey;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.world.ResidentHost;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * What becomes of registrations in a healed cluster, and in an outage that outlasts their lease.
 */
record OutageDrill(
    ResidentHost<Command, Result, StructuresMachine> host,
    LeaseOracle oracle,
    List<SimulatedApplication> running) {
  static long drawNanos(SplittableRandom random, LeaseOracle oracle) {
    return (long) (oracle.lease.toNanos() * random.nextDouble(1.05, 2));
  }

  /** Stops all commits through the processes, the disks or the network. */
  static void beginOutage(ResidentHost<?, ?, ?> host, SplittableRandom random, long nanos) {
    host.count("outage longer than a lease");
    switch (random.nextInt(3)) {
      case 0 -> host.injectEverywhere(server -> new Action.Pause(server, nanos / 1000));
      case 1 -> host.injectEverywhere(server -> new Action.HangDisk(server, nanos / 1000));
      default -> {
        host.injectEverywhere(Action.Deafen::new);
        host.after(nanos, () -> host.injectEverywhere(server -> new Action.Mend()));
      }
    }
  }

  void run(SplittableRandom random) {
    Map<String, String> wanted = new TreeMap<>();
    running.forEach(each -> wanted.putAll(each.announced));
    host.runUntil(() -> valuesOf(wanted.keySet()).equals(wanted), 3 * lease());
    assertThat(valuesOf(wanted.keySet())).as("stale registration").isEqualTo(wanted);
    host.count("registrations checked");
    if (random.nextBoolean()) {
      onlyTheDeadGoAfterAnOutage(random);
    }
  }

  private void onlyTheDeadGoAfterAnOutage(SplittableRandom random) {
    SimulatedSession victim =
        new SimulatedSession(host, host.startRemote(), oracle, random.nextLong());
    CompletableFuture<?> ready = victim
        .structures
        .map(SimulatedApplication.SERVICES)
        .register("victim", "v")
        .whenReady();
    host.runUntil(ready::isDone, 6 * lease());
    assertThat(ready).as("refused registration").isCompleted();
    Map<String, Result> living = entriesOfTheLiving();

    victim.process.kill();
    long nanos = drawNanos(random, oracle);
    beginOutage(host, random, nanos);
    host.runUntil(() -> false, nanos);
    long mendedAt = host.now();
    assertThat(host.runUntil(() -> oracle.outages.hasCommitted(mendedAt), 10 * lease()))
        .as("no commit after the outage")
        .isTrue();

    boolean isGone = host.runUntil(
        () -> host.leaderState() != null && !lookUp("victim").isYes(),
        3 * lease() / 2 + 2 * host.settings().electionNanos());
    assertThat(isGone).as("stuck registration: that of a dead process").isTrue();
    assertThat(entriesOfTheLiving()).as("a living instance was removed").isEqualTo(living);
    host.count("outage outlasted");
  }

  private Map<String, Result> entriesOfTheLiving() {
    host.runUntil(() -> host.leaderState() != null, lease());
    Map<String, Result> entries = new TreeMap<>();
    running.forEach(each -> each.announced.keySet().forEach(key -> entries.put(key, lookUp(key))));
    entries.values().removeIf(entry -> !entry.isYes());
    return entries;
  }

  private Map<String, String> valuesOf(Set<String> keys) {
    Map<String, String> values = new TreeMap<>();
    if (host.leaderState() != null) {
      keys.forEach(key -> values.put(key, lookUp(key).isYes() ? lookUp(key).text() : null));
    }
    return values;
  }

  private Result lookUp(String key) {
    return host.leaderState()
        .answer(new Question.Lookup(new MapKey(SimulatedApplication.SERVICES, key)));
  }

  private long lease() {
    return oracle.lease.toNanos();
  }
}
