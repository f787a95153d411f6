// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.results.Metric;
import io.quorate.benchmark.results.Results;
import io.quorate.benchmark.results.Sample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Lets the candidates of one row take turns, and keeps their figures. */
final class Rounds {
  /** One turn of a candidate. An operation that is timed once ignores the duration. */
  interface Turn {
    Map<Metric, Double> take(Duration slice) throws Exception;
  }

  /** An operation that is timed once. */
  interface Operation {
    void run() throws Exception;
  }

  /** Later loads of a row share most of their code with the first one. */
  private static final int LATER_WARM_UP_DIVISOR = 20;

  private final String row;
  private final int rounds;
  private final Duration slice;
  private final Duration warmUp;
  private final List<String> notes = new ArrayList<>();
  private final List<Sample> samples = new ArrayList<>();

  Rounds(String row, int rounds, Duration slice, Duration warmUp) {
    this.row = row;
    this.rounds = rounds;
    this.slice = slice;
    this.warmUp = warmUp;
  }

  static Map<Metric, Double> secondsOf(Operation operation) throws Exception {
    long begin = System.nanoTime();
    operation.run();
    return Map.of(Metric.SECONDS, (System.nanoTime() - begin) / 1e9);
  }

  /** Measures one load. The first candidate has a second turn in each round, as the control. */
  void compare(String load, Map<String, Turn> candidates) {
    System.err.println(row + ": " + load);
    Map<String, Turn> turns = new LinkedHashMap<>();
    candidates.forEach((name, turn) -> {
      turns.put(name, turn);
      turns.putIfAbsent(Sample.CONTROL, turn);
    });
    if (!warmUp.isZero()) {
      Duration time = samples.isEmpty() ? warmUp : warmUp.dividedBy(LATER_WARM_UP_DIVISOR);
      candidates.forEach((name, turn) -> {
        var _ = take(name, turn, time);
      });
    }
    for (int round = 1; round <= rounds; round++) {
      List<String> order = new ArrayList<>(turns.keySet());
      Collections.shuffle(order);
      Map<String, Sample> taken = new HashMap<>();
      for (String name : order) {
        Turn turn = Objects.requireNonNull(turns.get(name));
        taken.put(name, new Sample(row, load, round, name, true, take(name, turn, slice)));
      }
      turns.keySet().stream().map(taken::get).forEach(samples::add);
    }
  }

  private Map<Metric, Double> take(String name, Turn turn, Duration time) {
    try {
      return turn.take(time);
    } catch (Exception e) {
      note(name + " FAILED: " + e);
      return Map.of(Metric.FAILED, 1.0);
    }
  }

  void note(String text) {
    if (!notes.contains(row + ": " + text)) {
      notes.add(row + ": " + text);
      System.err.println(row + ": " + text);
    }
  }

  Results results() {
    return new Results(notes, samples);
  }
}
