// SPDX-License-Identifier: Apache-2.0
package io.quorate.micrometer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.quorate.RaftUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The gauges of a {@link RaftUsage}. All exist at once, because the structures may start later. */
final class UsageMeters {
  /**
   * The keys of {@link RaftUsage#limits}, which {@code Usage.bySetting} of the structures defines.
   * A key that is missing here gets no gauge, and a name that is no key reads as 0.
   */
  private static final List<String> SETTINGS =
      List.of("maxLockRequests", "maxWaiters", "maxCounters", "maxMapEntries", "maxMapBytes");

  private static final RaftUsage.Limit NONE = new RaftUsage.Limit(0, 0);

  final List<Meter> meters = new ArrayList<>();

  private final MeterRegistry registry;
  private final MeterReadings<Optional<RaftUsage>> readings;

  UsageMeters(MeterRegistry registry, Tags tags, Supplier<RaftUsage> source) {
    this.registry = registry;
    this.readings = new MeterReadings<>(last -> read(source));
    gauge("raft.clients", "Connections of remote clients", tags, RaftUsage::connectedClients);
    gauge("raft.structures.locks", "Locks that have a holder", tags, RaftUsage::heldLocks);
    for (String setting : SETTINGS) {
      gauge(
          "raft.structures.used",
          "Use of a limit of the structures",
          tags.and("setting", setting),
          usage -> usage.limits().getOrDefault(setting, NONE).used());
      gauge(
          "raft.structures.limit",
          "Limit of the structures",
          tags.and("setting", setting),
          usage -> usage.limits().getOrDefault(setting, NONE).max());
    }
  }

  /** An application's own wrapper of a node need not know its usage. */
  private static Optional<RaftUsage> read(Supplier<RaftUsage> source) {
    try {
      return Optional.ofNullable(source.get());
    } catch (UnsupportedOperationException _) {
      return Optional.empty();
    }
  }

  private void gauge(String name, String description, Tags tags, ToLongFunction<RaftUsage> value) {
    meters.add(Gauge.builder(name, () -> readings.get().map(value::applyAsLong).orElse(0L))
        .description(description)
        .tags(tags)
        .register(registry));
  }
}
