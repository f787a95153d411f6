// SPDX-License-Identifier: Apache-2.0
package io.quorate.micrometer;

import io.quorate.Health;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import io.quorate.text.FindingKind.Trait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The health of a server as numbers, with the time since which each finding has been seen. */
final class HealthReading {
  /** Stands for all kinds that are not listed, such as those of an application's transport. */
  private static final String OTHER = "other";

  /** The values of the tag {@code kind}. They are fixed, so each series exists before its fault. */
  static final List<String> KINDS = Stream.concat(
          Stream.of(FindingKind.values())
              .map(FindingKind::id)
              .filter(kind -> !Trait.OF_CLI.isOf(kind)),
          Stream.of(OTHER))
      .toList();

  /** The reading before the first one. */
  static final HealthReading NONE = new HealthReading(false, false, Map.of(), 0);

  private record Problem(String kind, NodeId server) {}

  private final boolean isLive;
  private final boolean isReady;
  private final Map<Problem, Long> seenSince;
  private final long readAt;

  private HealthReading(
      boolean isLive, boolean isReady, Map<Problem, Long> seenSince, long readAt) {
    this.isLive = isLive;
    this.isReady = isReady;
    this.seenSince = seenSince;
    this.readAt = readAt;
  }

  /** Returns the reading that follows this one. */
  HealthReading next(Health health, long now) {
    Map<Problem, Long> present = new HashMap<>();
    for (Finding finding : health.findings()) {
      Problem problem = new Problem(finding.kind(), finding.server());
      present.put(problem, seenSince.getOrDefault(problem, now));
    }
    return new HealthReading(health.live(), health.ready(), present, now);
  }

  boolean isLive() {
    return isLive;
  }

  boolean isReady() {
    return isReady;
  }

  /** Returns the number of findings of a kind. */
  long count(String kind) {
    return ages(kind).count();
  }

  /** Returns the age of the oldest finding of a kind, or 0. */
  long ageNanos(String kind) {
    return ages(kind).max().orElse(0);
  }

  private LongStream ages(String kind) {
    return seenSince.entrySet().stream()
        .filter(
            seen -> kind.equals(KINDS.contains(seen.getKey().kind) ? seen.getKey().kind : OTHER))
        .mapToLong(seen -> readAt - seen.getValue());
  }
}
