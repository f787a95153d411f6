// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.testing.simulation.run.Tally;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Summary of all runs of a {@link SimulationMain}, for people and for programs.
 *
 * @param seconds the real time that the runs took
 */
record SimulationSummary(Tally tally, List<Failed> failures, double seconds) {
  /**
   * A run that broke a property.
   *
   * @param plan the file with the smallest plan that fails in the same way, or null if the option
   *     {@code --shrink} is missing
   */
  record Failed(
      long seed,
      String property,
      long virtualNanos,
      String what,
      @Nullable String plan) {}

  private static final double NANOS_PER_HOUR = 3.6e12;

  /** Returns the summary of a simulation without failures. */
  String line() {
    return String.format(Locale.ROOT, "%s, %.1f s: nothing found", size(tally), seconds);
  }

  /** Returns the number of seeds, their inputs and their virtual time. */
  static String size(Tally tally) {
    return String.format(
        Locale.ROOT,
        "%,d %s, %,d inputs, %.1f virtual hours",
        tally.runs(),
        tally.runs() == 1 ? "seed" : "seeds",
        tally.events(),
        tally.virtualNanos() / NANOS_PER_HOUR);
  }

  String table() {
    StringBuilder text = new StringBuilder();
    row(text, "seeds", tally.runs());
    row(text, "failed", failures.size());
    row(text, "events", tally.events());
    row(text, "events per second", Math.round(tally.events() / seconds));
    text.append(String.format(
        Locale.ROOT, "%-28s %,16.2f%n", "virtual hours", tally.virtualNanos() / NANOS_PER_HOUR));
    row(text, "invariant checks", tally.checks());
    row(text, "histories checked", tally.histories());
    row(text, "operations in them", tally.historyOperations());
    section(text, "feature", tally.features());
    section(text, "fault", tally.faults());
    section(text, "operation", tally.operations());
    section(text, "outcome", tally.outcomes());
    return text.toString().stripTrailing();
  }

  private static void section(StringBuilder text, String name, Map<String, Long> counts) {
    counts.forEach((kind, count) -> row(text, name + " " + kind, count));
  }

  private static void row(StringBuilder text, String name, long count) {
    text.append(String.format(Locale.ROOT, "%-28s %,16d%n", name, count));
  }

  String json() {
    return String.format(
        Locale.ROOT,
        "{\"seeds\":%d,\"failed\":%d,\"events\":%d,\"seconds\":%.3f,\"virtualHours\":%.4f,"
            + "\"checks\":%d,\"histories\":%d,\"historyOperations\":%d,"
            + "\"features\":%s,"
            + "\"faults\":%s,\"operations\":%s,\"outcomes\":%s,\"failures\":%s}",
        tally.runs(),
        failures.size(),
        tally.events(),
        seconds,
        tally.virtualNanos() / NANOS_PER_HOUR,
        tally.checks(),
        tally.histories(),
        tally.historyOperations(),
        json(tally.features()),
        json(tally.faults()),
        json(tally.operations()),
        json(tally.outcomes()),
        failures.stream().map(SimulationSummary::json).collect(Collectors.joining(",", "[", "]")));
  }

  private static String json(Failed failure) {
    return String.format(
        Locale.ROOT,
        "{\"seed\":%d,\"property\":%s,\"virtualMillis\":%.3f,\"what\":%s,\"plan\":%s}",
        failure.seed(),
        quote(failure.property()),
        failure.virtualNanos() / 1e6,
        quote(failure.what()),
        failure.plan() == null ? "null" : quote(failure.plan()));
  }

  private static String quote(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.chars().forEach(c -> {
      if (c < ' ' || c == '"' || c == '\\') {
        quoted.append(String.format(Locale.ROOT, "\\u%04x", c));
      } else {
        quoted.append((char) c);
      }
    });
    return quoted.append('"').toString();
  }

  private static String json(Map<String, Long> counts) {
    return counts.entrySet().stream()
        .map(count -> "\"" + count.getKey() + "\":" + count.getValue())
        .collect(Collectors.joining(",", "{", "}"));
  }
}
