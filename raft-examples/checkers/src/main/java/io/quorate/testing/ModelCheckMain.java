// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.testing.modelcheck.BoundsReader;
import io.quorate.testing.modelcheck.Counterexample;
import io.quorate.testing.modelcheck.ModelChecker;
import io.quorate.testing.modelcheck.ModelChecker.Result;
import io.quorate.testing.modelcheck.SearchBounds;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the core in every possible order of deliveries, losses, crashes and timeouts of a small
 * cluster, within bounds:
 *
 * <pre>{@code
 * java -cp … io.quorate.testing.ModelCheckMain [PRESET] [--nodes N] [--terms N] …
 *     [--limit STATES] [--out FILE]
 * }</pre>
 *
 * <p>Without arguments, it lists the presets and all options.
 *
 * <p>Prints a line for each depth of the search. If it finds a violation, it prints a scenario that
 * leads to it, or writes the scenario to the file. {@link ScenarioMain} can play it.
 *
 * <p>Exits with 0 if there is no violation within the bounds and the limit, with 1 if there is one,
 * and with 2 if the arguments are wrong or the file cannot be written.
 */
public final class ModelCheckMain {
  private final PrintStream out;
  private final long began = System.nanoTime();
  private @Nullable Path file;
  private long limit = Integer.MAX_VALUE / 2;

  private ModelCheckMain(PrintStream out) {
    this.out = out;
  }

  /** Runs the search and exits. */
  public static void main(String[] arguments) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    PrintStream errors = new PrintStream(System.err, true, StandardCharsets.UTF_8);
    System.exit(run(List.of(arguments), out, errors));
  }

  /** Runs the search and returns the exit code. */
  static int run(List<String> arguments, PrintStream out, PrintStream errors) {
    ModelCheckMain main = new ModelCheckMain(out);
    SearchBounds bounds;
    try {
      bounds = main.read(arguments);
    } catch (IllegalArgumentException e) {
      errors.println(e.getMessage());
      errors.println(BoundsReader.usage("ModelCheckMain", "[--limit STATES] [--out FILE]"));
      return 2;
    }
    out.println(bounds);
    Result result = new ModelChecker(bounds).run(main.limit, main::progress);
    main.report(result);
    try {
      return result.counterexample() == null ? 0 : main.write(bounds, result.counterexample());
    } catch (IOException e) {
      errors.println("cannot write " + main.file + ": " + e.getMessage());
      return 2;
    }
  }

  private SearchBounds read(List<String> arguments) {
    if (arguments.isEmpty()) {
      throw new IllegalArgumentException("the bounds are missing");
    }
    return BoundsReader.read(
        arguments,
        Map.of(
            "--limit", value -> limit = BoundsReader.number("--limit", value),
            "--out", value -> file = Path.of(value)));
  }

  private void progress(int depth, long states, long waiting) {
    double seconds = (System.nanoTime() - began) / 1e9;
    out.printf(
        Locale.ROOT,
        "depth %3d: %,12d states, %,12d new, %,.0f states/s%n",
        depth,
        states,
        waiting,
        states / seconds);
  }

  private void report(Result result) {
    out.printf(Locale.ROOT, "%n%-22s %,14d%n", "distinct states", result.states());
    out.printf(Locale.ROOT, "%-22s %,14d%n", "transitions", result.transitions());
    out.printf(Locale.ROOT, "%-22s %,14d%n", "depth", result.depth());
    out.printf(Locale.ROOT, "%-22s %,14d%n", "states of one server", result.serverStates());
    out.printf(Locale.ROOT, "%-22s %,14d%n", "steps of one server", result.serverSteps());
    boolean found = result.counterexample() != null;
    out.printf(
        Locale.ROOT,
        "%-22s %14s%n",
        "ended",
        found ? "violation" : result.finished() ? "finished" : "limit reached");
  }

  private int write(SearchBounds bounds, Counterexample found) throws IOException {
    out.println();
    out.println("violation after " + found.steps() + " steps: " + found.what());
    List<String> lines = found.scenario(bounds);
    if (file == null) {
      lines.forEach(out::println);
    } else {
      Files.write(file, lines);
      out.println("written to " + file);
    }
    return 1;
  }
}
