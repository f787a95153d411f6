// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import io.quorate.benchmark.engine.Figures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The kept rounds of all candidates under one load. */
final class Comparison {
  private final String load;
  private final Map<String, List<Sample>> candidates;

  private Comparison(String load, List<Sample> samples) {
    this.load = load;
    this.candidates = group(samples, Sample::candidate);
  }

  /** Returns a comparison for each load of a part. */
  static List<Comparison> of(List<Sample> part) {
    return group(part.stream().filter(Sample::isKept).toList(), Sample::load).entrySet().stream()
        .map(entry -> new Comparison(entry.getKey(), entry.getValue()))
        .toList();
  }

  /** Groups samples, and keeps their order. */
  static Map<String, List<Sample>> group(List<Sample> samples, Function<Sample, String> key) {
    return samples.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  String load() {
    return load;
  }

  List<String> candidates() {
    return List.copyOf(candidates.keySet());
  }

  private List<Sample> samples(String candidate) {
    return candidates.getOrDefault(candidate, List.of());
  }

  Figures figures(String candidate, Metric metric) {
    return metric.figures(samples(candidate));
  }

  /** Returns the ratio within each round, because the machine changes between rounds. */
  Figures ratios(String candidate, String reference, Metric metric) {
    return new Figures(samples(candidate).stream()
        .flatMapToDouble(sample -> samples(reference).stream()
            .filter(other -> other.round() == sample.round())
            .mapToDouble(other -> sample.get(metric) / other.get(metric)))
        .toArray());
  }
}
