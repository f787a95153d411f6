// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.results;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of a results file: CSV with one line for each slice, below notes that begin with "#".
 *
 * @param notes the commit, the machine, the command, and how each warm-up ended
 */
public record Results(List<String> notes, List<Sample> samples) {
  private static final String NOTE = "# ";
  private static final List<String> KEYS = List.of("part", "load", "round", "candidate", "kept");

  public Results plus(Results more) {
    return new Results(
        Stream.concat(notes.stream(), more.notes.stream()).toList(),
        Stream.concat(samples.stream(), more.samples.stream()).toList());
  }

  public String toCsv() {
    List<String> lines = new ArrayList<>();
    notes.forEach(note -> lines.add(NOTE + note.replaceAll("\\R", " ")));
    lines.add(header());
    samples.forEach(sample -> lines.add(line(sample)));
    return String.join("\n", lines) + "\n";
  }

  private static String header() {
    return Stream.concat(KEYS.stream(), Stream.of(Metric.values()).map(Metric::column))
        .collect(Collectors.joining(","));
  }

  private static String line(Sample sample) {
    List<String> fields = new ArrayList<>(List.of(
        sample.part(),
        sample.load(),
        Integer.toString(sample.round()),
        sample.candidate(),
        Boolean.toString(sample.isKept())));
    for (Metric metric : Metric.values()) {
      double value = sample.get(metric);
      fields.add(Double.isNaN(value) ? "" : String.format(Locale.ROOT, "%.4f", value));
    }
    return String.join(",", fields);
  }

  /**
   * Reads the text of {@link #toCsv}.
   *
   * @throws IllegalArgumentException if the text is something else
   */
  public static Results parse(String csv) {
    List<String> notes = csv.lines()
        .filter(line -> line.startsWith(NOTE))
        .map(line -> line.substring(NOTE.length()))
        .toList();
    List<List<String>> rows = csv.lines()
        .filter(line -> !line.startsWith(NOTE) && !line.isBlank())
        .map(line -> List.of(line.split(",", -1)))
        .toList();
    if (rows.isEmpty() || !rows.get(0).containsAll(KEYS)) {
      throw new IllegalArgumentException("the header must contain " + String.join(",", KEYS));
    }
    return new Results(
        notes, rows.stream().skip(1).map(row -> sample(rows.get(0), row)).toList());
  }

  private static Sample sample(List<String> header, List<String> row) {
    if (row.size() != header.size()) {
      throw new IllegalArgumentException(
          "a line does not match the header: " + String.join(",", row));
    }
    Map<Metric, Double> figures = new EnumMap<>(Metric.class);
    for (Metric metric : Metric.values()) {
      int column = header.indexOf(metric.column());
      if (column >= 0 && !row.get(column).isEmpty()) {
        figures.put(metric, Double.valueOf(row.get(column)));
      }
    }
    List<String> keys = KEYS.stream().map(header::indexOf).map(row::get).toList();
    return new Sample(
        keys.get(0),
        keys.get(1),
        Integer.parseInt(keys.get(2)),
        keys.get(3),
        Boolean.parseBoolean(keys.get(4)),
        figures);
  }

  /** Returns the number of requests and turns that failed, also in discarded rounds. */
  public long failed() {
    return Math.round(Metric.FAILED.figures(samples).sum());
  }
}
