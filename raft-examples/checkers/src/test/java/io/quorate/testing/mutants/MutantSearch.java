// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Lets the layers search for mutants. Each search runs in its own JVM with assertions. The mutated
 * classes come first on its class path.
 */
final class MutantSearch {
  private static final long POLL_MILLIS = 100;

  /** Name under which the results for the correct code are saved. */
  private static final String NO_MUTANT = "nothing";

  private final Sources sources;
  private final SavedResults savedResults;
  private final SearchBudget budget;

  MutantSearch(Sources sources, SearchBudget budget) {
    this.sources = sources;
    this.budget = budget;
    this.savedResults = new SavedResults(sources.target().resolve("results"));
  }

  /** Returns the result of an earlier search, if it is still valid. */
  Optional<SearchResult> saved(Mutant mutant, Layer layer) throws IOException {
    String source = mutant.applyTo(sources.original(mutant));
    return savedResults.find(mutant.name(), layer, source, layer.effort(budget));
  }

  /** Lets a layer search for a mutant, and saves the result. */
  SearchResult run(Mutant mutant, Layer layer) throws IOException, InterruptedException {
    Path scratch = sources.target().resolve(mutant.name());
    Path classes = sources.compile(List.of(mutant), scratch);
    SearchResult result = run(layer, classes + File.pathSeparator + sources.classPath(), scratch);
    savedResults.save(mutant.name(), layer, mutant.applyTo(sources.original(mutant)), result);
    return result;
  }

  /** Runs a layer on the correct code, where it should find nothing. */
  SearchResult runWithoutMutant(Layer layer) throws IOException, InterruptedException {
    StringBuilder allSources = new StringBuilder();
    for (Path file : sources.all()) {
      allSources.append(Files.readString(file));
    }
    Optional<SearchResult> saved =
        savedResults.find(NO_MUTANT, layer, allSources.toString(), layer.effort(budget));
    // The repair of a false alarm may lie in a test, which is not among these sources.
    if (saved.isPresent() && !saved.get().found()) {
      return saved.get();
    }
    Path scratch = Files.createDirectories(sources.target().resolve(NO_MUTANT));
    SearchResult result = run(layer, sources.classPath(), scratch);
    savedResults.save(NO_MUTANT, layer, allSources.toString(), result);
    return result;
  }

  /** Runs a layer on these classes, without saving the result. */
  SearchResult run(Layer layer, String classPath, Path scratch)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    Optional<String> failure = Optional.empty();
    for (List<String> command : layer.commands(budget)) {
      if (failure.isEmpty()) {
        failure = run(layer, command, classPath, scratch.resolve(layer + ".out"));
      }
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    return new SearchResult(failure.isPresent(), failure.orElse(""), layer.effort(budget), millis);
  }

  /** Runs a command. Returns a description of its failure, or nothing if it succeeds. */
  private Optional<String> run(Layer layer, List<String> command, String classPath, Path output)
      throws IOException, InterruptedException {
    Jvm jvm = Jvm.with(
            "-ea",
            "-Xmx1500m",
            "-XX:+UseSerialGC",
            // Log lines would hide the silence of a test that hangs.
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
            "-Djqwik.database=" + output.resolveSibling("jqwik-database"))
        .classPath(classPath, sources.unitTests());
    Files.deleteIfExists(output);
    try (ChildProcess process = ChildProcess.start(jvm.running(command), output)) {
      if (!ends(process, output, layer.maxSilence())) {
        return Optional.of("hangs");
      }
      return process.awaitExit(Duration.ZERO) == 0
          ? Optional.empty()
          : Optional.of(layer.describe(command, Files.readAllLines(output)));
    }
  }

  /** Waits for the end of a process. Returns false if it prints nothing for too long. */
  private static boolean ends(ChildProcess process, Path output, Duration maxSilence)
      throws IOException, InterruptedException {
    long size = 0;
    long grewAt = System.nanoTime();
    while (!process.endsWithin(Duration.ofMillis(POLL_MILLIS))) {
      if (Files.size(output) != size) {
        size = Files.size(output);
        grewAt = System.nanoTime();
      } else if (System.nanoTime() - grewAt >= maxSilence.toNanos()) {
        return false;
      }
    }
    return true;
  }
}
