// SPDX-License-Identifier: Apache-2.0
package io.quorate.micrometer;

import static java.util.Objects.requireNonNullElse;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.quorate.Health;
import io.quorate.RaftMetrics;
import io.quorate.RaftMetrics.Latency;
import io.quorate.RaftMetrics.Total;
import io.quorate.RaftUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The meters of one node in one registry.
 *
 * <p>Micrometer refers only weakly to the object that it passes to the function of a meter. So the
 * functions ignore that object, and refer to the readings themselves.
 */
final class BoundMeters {
  private static final String ENTRIES = "entries";

  /**
   * Tags of the meters in each registry. The registry itself cannot tell, because it may add
   * further tags to every meter.
   */
  private static final Map<MeterRegistry, Set<Tags>> BOUND =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final MeterRegistry registry;
  private final Tags tags;
  private final MeterReadings<RaftMetrics> readings;
  private final MeterReadings<HealthReading> health;
  private final List<Meter> meters = new ArrayList<>();

  BoundMeters(
      MeterRegistry registry,
      Tags tags,
      Supplier<RaftMetrics> metrics,
      Supplier<Health> health,
      Supplier<RaftUsage> usage) {
    this.registry = registry;
    this.tags = tags;
    this.readings = new MeterReadings<>(last -> metrics.get());
    this.health = new MeterReadings<>(
        last -> requireNonNullElse(last, HealthReading.NONE).next(health.get(), System.nanoTime()));
    addHealth();
    addCommands();
    addLog();
    addCluster();
    meters.addAll(new UsageMeters(registry, tags, usage).meters);
    boundTo(registry).add(tags);
  }

  /** Returns whether a registry contains meters with exactly these tags. */
  static boolean exist(MeterRegistry registry, Tags tags) {
    return boundTo(registry).contains(tags);
  }

  private static Set<Tags> boundTo(MeterRegistry registry) {
    return BOUND.computeIfAbsent(registry, _ -> ConcurrentHashMap.newKeySet());
  }

  void remove() {
    meters.forEach(registry::remove);
    boundTo(registry).remove(tags);
  }

  private void addHealth() {
    flag("raft.live", "1 unless a restart may help", HealthReading::isLive);
    flag("raft.ready", "1 if the server knows a leader and has caught up", HealthReading::isReady);
    for (String kind : HealthReading.KINDS) {
      meters.add(Gauge.builder("raft.findings", () -> health.get().count(kind))
          .description("Problems that this server reports, about itself or other members")
          .tags(tags.and("kind", kind))
          .register(registry));
      meters.add(TimeGauge.builder(
              "raft.findings.age", () -> health.get().ageNanos(kind), TimeUnit.NANOSECONDS)
          .description("Time for which every reading has shown the oldest of these problems")
          .tags(tags.and("kind", kind))
          .register(registry));
    }
  }

  private void flag(String name, String description, Predicate<HealthReading> isSet) {
    meters.add(Gauge.builder(name, () -> isSet.test(health.get()) ? 1 : 0)
        .description(description)
        .tags(tags)
        .register(registry));
  }

  private void addCommands() {
    latency("raft.commands", "Commands of this server, until the result", RaftMetrics::commands);
    failures("failed", RaftMetrics::failedCommands);
    failures("refused", RaftMetrics::refusedCommands);
    failures("unknown", RaftMetrics::unknownCommands);
    gauge(
        "raft.commands.pending",
        BaseUnits.BYTES,
        "Size of the commands and reads without an outcome",
        RaftMetrics::pendingBytes);
    timer("raft.apply", "Entries, while the state machine applies them", RaftMetrics::applied);
    gauge(
        "raft.apply.backlog",
        ENTRIES,
        "Committed entries that the state machine has not applied",
        RaftMetrics::unappliedEntries);
    counter(
        "raft.apply.stalls",
        "Entries that the state machine did not finish in time",
        Tags.empty(),
        RaftMetrics::stalls);
  }

  private void addLog() {
    latency("raft.log.sync", "Writes to the log, until they are durable", RaftMetrics::syncs);
    gauge("raft.log", ENTRIES, "Length of the log", RaftMetrics::logEntries);
    timer("raft.snapshots", "Snapshots that this server has taken", RaftMetrics::snapshots);
    meters.add(TimeGauge.builder(
            "raft.snapshot.age", () -> nanos(readings.get().snapshotAge()), TimeUnit.NANOSECONDS)
        .description("Time since the last snapshot, or since the start")
        .tags(tags)
        .register(registry));
  }

  private void addCluster() {
    timer("raft.elections", "Elections, and the time without a leader", RaftMetrics::elections);
    gauge("raft.leading", null, "State machines that this server leads", RaftMetrics::leading);
    gauge(
        "raft.leaderless",
        null,
        "State machines whose leader this server does not know",
        RaftMetrics::leaderless);
    gauge(
        "raft.follower.lag",
        ENTRIES,
        "Entries that the slowest follower of this leader lacks",
        RaftMetrics::followerLag);
    gauge(
        "raft.state.size",
        BaseUnits.BYTES,
        "Estimated heap of the states that raft-json stores",
        RaftMetrics::stateBytes);
  }

  private void failures(String outcome, ToLongFunction<RaftMetrics> count) {
    counter(
        "raft.commands.failures",
        "Commands without a result, including each retry of a remote client",
        Tags.of("outcome", outcome),
        count);
  }

  private void counter(
      String name, String description, Tags more, ToLongFunction<RaftMetrics> count) {
    meters.add(FunctionCounter.builder(name, this, _ -> count.applyAsLong(readings.get()))
        .description(description)
        .tags(tags.and(more))
        .register(registry));
  }

  private void gauge(
      String name, @Nullable String unit, String description, ToLongFunction<RaftMetrics> value) {
    meters.add(Gauge.builder(name, () -> value.applyAsLong(readings.get()))
        .baseUnit(unit)
        .description(description)
        .tags(tags)
        .register(registry));
  }

  private void timer(String name, String description, Function<RaftMetrics, Total> total) {
    meters.add(FunctionTimer.builder(
            name,
            this,
            _ -> total.apply(readings.get()).count(),
            _ -> nanos(total.apply(readings.get()).time()),
            TimeUnit.NANOSECONDS)
        .description(description)
        .tags(tags)
        .register(registry));
  }

  /** Adds a timer, and gauges for its percentiles with the names that Micrometer gives to such. */
  private void latency(String name, String description, Function<RaftMetrics, Latency> latency) {
    timer(name, description, latency.andThen(Latency::total));
    percentile(name, "0.5", latency.andThen(Latency::median));
    percentile(name, "0.99", latency.andThen(Latency::p99));
    percentile(name, "1", latency.andThen(Latency::longest));
  }

  private void percentile(String name, String part, Function<RaftMetrics, Duration> value) {
    meters.add(TimeGauge.builder(
            name + ".percentile", () -> nanos(value.apply(readings.get())), TimeUnit.NANOSECONDS)
        .description("Percentiles of the last one to two minutes")
        .tags(tags.and("phi", part))
        .register(registry));
  }

  private static double nanos(Duration duration) {
    return duration.toNanos();
  }
}
