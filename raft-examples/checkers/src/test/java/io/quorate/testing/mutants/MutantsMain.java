// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Searches for the mutants of {@code mutants.txt}, and writes the results into
 * {@code mutant-results.txt}. Run it in the directory {@code raft-core} or in its parent.
 *
 * <ul>
 *   <li>{@code --only NAME,NAME} searches only for these mutants, and updates only their rows.
 *   <li>{@code --layers scenarios,model,unit_tests,simulation} uses only these layers. The default
 *       is all.
 *   <li>{@code --first} leaves a mutant once a layer has found it, and does not write the results.
 *       The cheapest layer begins.
 *   <li>{@code --seeds N} sets the number of simulated seeds. The default is 500.
 *   <li>{@code --jobs N} sets the number of searches at the same time. The default is 1.
 *   <li>{@code --again} repeats searches whose results are saved.
 *   <li>{@code --report} writes the saved results without a search.
 * </ul>
 *
 * <p>The exit code is 1 if no layer finds a mutant. Without {@code --first} and {@code --only}, it
 * is also 1 if the simulation finds less than 80 % of them.
 */
final class MutantsMain {
  private static final double MIN_FOUND_BY_SIMULATION = 0.8;

  private static final List<Layer> CHEAPEST_FIRST =
      List.of(Layer.SCENARIOS, Layer.UNIT_TESTS, Layer.SIMULATION, Layer.MODEL);

  private final PrintStream out;
  private final Path module;
  private List<Layer> layers = List.of(Layer.values());
  private Set<String> only = Set.of();
  private int seeds = 500;
  private int jobs = 1;
  private boolean again;
  private boolean firstOnly;
  private boolean reportOnly;

  private MutantsMain(PrintStream out, Path module) {
    this.out = out;
    this.module = module;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Path here = Path.of("").toAbsolutePath();
    Path module = here.endsWith("raft-core") ? here : here.resolve("raft-core");
    System.exit(run(List.of(arguments), out, module) ? 0 : 1);
  }

  /** Returns whether the layers find enough mutants, and nothing in the correct code. */
  static boolean run(List<String> arguments, PrintStream out, Path module)
      throws IOException, InterruptedException {
    MutantsMain main = new MutantsMain(out, module);
    main.read(new ArrayDeque<>(arguments));
    return main.search();
  }

  private void read(ArrayDeque<String> arguments) {
    while (!arguments.isEmpty()) {
      String option = arguments.remove();
      switch (option) {
        case "--only" -> only = Set.of(arguments.remove().split(","));
        case "--layers" -> layers = Layer.of(arguments.remove());
        case "--seeds" -> seeds = Integer.parseInt(arguments.remove());
        case "--jobs" -> jobs = Integer.parseInt(arguments.remove());
        case "--again" -> again = true;
        case "--first" -> firstOnly = true;
        case "--report" -> reportOnly = true;
        default -> throw new IllegalArgumentException("unknown option " + option);
      }
    }
  }

  private boolean search() throws IOException, InterruptedException {
    Sources sources = new Sources(module);
    MutantSearch search = new MutantSearch(sources, new SearchBudget(sources.scenarios(), seeds));
    List<Mutant> mutants = selectedMutants();
    ResultTable results = new ResultTable(mutants);
    if (!reportOnly && findsFalseAlarm(search)) {
      return false;
    }
    List<Callable<Void>> searches = new ArrayList<>();
    for (Mutant mutant : mutants) {
      searches.add(() -> {
        searchFor(mutant, search, results);
        return null;
      });
    }
    ExecutorService threads = Executors.newFixedThreadPool(jobs);
    try {
      for (Future<Void> ended : threads.invokeAll(searches)) {
        ended.get();
      }
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } finally {
      threads.shutdownNow();
    }
    return report(results);
  }

  private List<Mutant> allMutants() throws IOException {
    return MutantTable.read(module.resolve("src/test/resources/mutants.txt"));
  }

  private List<Mutant> selectedMutants() throws IOException {
    List<Mutant> all = allMutants();
    for (String name : only) {
      if (all.stream().noneMatch(mutant -> mutant.name().equals(name))) {
        throw new IllegalArgumentException("unknown mutant " + name);
      }
    }
    return all.stream()
        .filter(mutant -> only.isEmpty() || only.contains(mutant.name()))
        .toList();
  }

  /** Returns whether a layer finds a bug in the correct code. */
  private boolean findsFalseAlarm(MutantSearch search) throws IOException, InterruptedException {
    boolean falseAlarm = false;
    for (Layer layer : layers) {
      SearchResult result = search.runWithoutMutant(layer);
      out.println("no mutant, " + layer + ": " + result);
      falseAlarm |= result.found();
    }
    return falseAlarm;
  }

  private void searchFor(Mutant mutant, MutantSearch search, ResultTable results)
      throws IOException, InterruptedException {
    for (Layer layer : CHEAPEST_FIRST) {
      if (!layer.runs(mutant)) {
        continue;
      }
      Optional<SearchResult> result = search.saved(mutant, layer);
      boolean needed = result.isEmpty() || again;
      if (!reportOnly && needed && layers.contains(layer)) {
        result = Optional.of(search.run(mutant, layer));
        out.println(mutant.name() + ", " + layer + ": " + result.get());
      }
      result.ifPresent(value -> results.put(mutant, layer, value));
      if (firstOnly && results.isFoundBy(mutant, layer)) {
        return;
      }
    }
  }

  private boolean report(ResultTable results) throws IOException {
    out.println(results.summary());
    results.notFound().forEach(name -> out.println("NOT FOUND: " + name));
    Path file = module.resolve("src/test/resources/mutant-results.txt");
    if (firstOnly) {
      return results.notFound().isEmpty();
    } else if (!only.isEmpty()) {
      ResultTable all = ResultTable.read(Files.readAllLines(file), allMutants());
      all.update(results);
      Files.write(file, all.lines());
      return results.notFound().isEmpty();
    }
    Files.write(file, results.lines());
    return results.notFound().isEmpty()
        && results.foundBy(Layer.SIMULATION) >= MIN_FOUND_BY_SIMULATION * results.size();
  }
}
