// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A table that shows which layer found which mutant. */
final class ResultTable {
  private static final String HEADER = """
      # SPDX-License-Identifier: Apache-2.0
      #
      # Which layer found which bug of mutants.txt in its last search. MutantsMain writes this file.
      # "." means that the layer does not run the mutated code, and "?" that it has not searched.
      #
      """;

  private final Map<Mutant, Map<Layer, SearchResult>> rows = new LinkedHashMap<>();

  ResultTable(List<Mutant> mutants) {
    mutants.forEach(mutant -> rows.put(mutant, new EnumMap<>(Layer.class)));
  }

  /** Reads the rows of these mutants from the lines of {@code mutant-results.txt}. */
  static ResultTable read(List<String> file, List<Mutant> mutants) {
    Map<Mutant, String> rows = new LinkedHashMap<>();
    for (Mutant mutant : mutants) {
      file.stream()
          .filter(line -> line.startsWith(mutant.name() + " "))
          .forEach(row -> rows.put(mutant, row));
    }
    ResultTable table = new ResultTable(List.copyOf(rows.keySet()));
    rows.forEach((mutant, row) -> {
      String[] cells = row.split(" +", -1);
      for (Layer layer : Layer.values()) {
        String cell = cells[1 + List.of(Layer.values()).indexOf(layer)];
        if (cell.matches("found|missed")) {
          table.put(mutant, layer, new SearchResult(cell.equals("found"), "", 0, 0));
        }
      }
    });

    return table;
  }

  /** Takes the results of a later search, and keeps those of other mutants and layers. */
  void update(ResultTable later) {
    later.rows.forEach((mutant, cells) ->
        rows.computeIfAbsent(mutant, _ -> new EnumMap<>(Layer.class)).putAll(cells));
  }

  synchronized void put(Mutant mutant, Layer layer, SearchResult result) {
    cells(mutant).put(layer, result);
  }

  private Map<Layer, SearchResult> cells(Mutant mutant) {
    return rows.getOrDefault(mutant, Map.of());
  }

  int size() {
    return rows.size();
  }

  /** Returns the number of mutants that a layer found. */
  long foundBy(Layer layer) {
    return rows.keySet().stream().filter(mutant -> isFoundBy(mutant, layer)).count();
  }

  boolean isFoundBy(Mutant mutant, Layer layer) {
    SearchResult result = cells(mutant).get(layer);
    return result != null && result.found();
  }

  private boolean isFoundOnlyByUnitTests(Mutant mutant) {
    return isFoundBy(mutant, Layer.UNIT_TESTS)
        && !isFoundBy(mutant, Layer.SCENARIOS)
        && !isFoundBy(mutant, Layer.MODEL)
        && !isFoundBy(mutant, Layer.SIMULATION);
  }

  /** Returns the names of the mutants that no layer found. */
  List<String> notFound() {
    return rows.entrySet().stream()
        .filter(row -> row.getValue().values().stream().noneMatch(SearchResult::found))
        .map(row -> row.getKey().name())
        .toList();
  }

  String summary() {
    return String.format(
        "%d mutants, of which %d are in the runtime. The scenarios found %d, the model checker %d"
            + " and the simulation %d. Only unit tests found %d. Not found: %d.",
        size(),
        rows.keySet().stream()
            .filter(mutant -> mutant.file().startsWith("runtime"))
            .count(),
        foundBy(Layer.SCENARIOS),
        foundBy(Layer.MODEL),
        foundBy(Layer.SIMULATION),
        rows.keySet().stream().filter(this::isFoundOnlyByUnitTests).count(),
        notFound().size());
  }

  /** Returns the lines of {@code mutant-results.txt}. */
  List<String> lines() {
    List<String> lines = new ArrayList<>(HEADER.lines().toList());
    lines.add("# " + summary());
    lines.add("");
    lines.add(row("# mutant", Layer::toString));
    rows.keySet().forEach(mutant -> lines.add(row(mutant.name(), layer -> cell(mutant, layer))));
    return lines;
  }

  private static String row(String name, Function<Layer, String> cells) {
    StringBuilder row = new StringBuilder(String.format("%-52s", name));
    for (Layer layer : Layer.values()) {
      row.append(String.format(" %-11s", cells.apply(layer)));
    }
    return row.toString().stripTrailing();
  }

  private String cell(Mutant mutant, Layer layer) {
    SearchResult result = cells(mutant).get(layer);
    if (result == null) {
      return layer.runs(mutant) ? "?" : ".";
    }
    return result.found() ? "found" : "missed";
  }
}
