// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.testing.simulation.PlanRunner;
import io.quorate.testing.simulation.PlanRunner.Failure;
import io.quorate.testing.simulation.Shrinker;
import io.quorate.testing.simulation.plan.Plan;
import io.quorate.testing.simulation.plan.PlanException;
import io.quorate.testing.simulation.plan.PlanGenerator;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import io.quorate.testing.simulation.store.StoreWorkload;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs simulated clusters from the command line:
 *
 * <pre>{@code
 * java -cp … io.quorate.testing.SimulationMain {--seeds 1..1000 [--nodes 5] | --plan FILE}
 *     [--shrink] [--trace] [--hashes] [--table | --json] [--fail-fast]
 * }</pre>
 *
 * <p>Prints one line if nothing fails. Prints each failure, and a table of what happened in all
 * runs, if something fails. With {@code --table} it always prints the table. With {@code --json},
 * standard output gets only one JSON object, and failures go to standard error. With
 * {@code --hashes} it prints the trace hash of each seed, which a refactoring must not change.
 *
 * <p>Exits with 0 if nothing failed, with 1 if something failed, and with 2 if the arguments are
 * wrong.
 */
final class SimulationMain {
  private static final int MAX_SHRINKING_RUNS = 2000;

  /** Runs for each processor that may begin before a long one ends, so that none is idle. */
  private static final int RUNS_AHEAD = 16;

  private static final long PROGRESS_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final SimulationOptions options;
  private final PrintStream out;
  private final PrintStream err;

  /** Target of failures and traces: standard error if standard output gets the JSON object. */
  private final PrintStream details;

  private final PlanRunner<?, ?, ?> runner = new PlanRunner<>(StoreWorkload::new);
  private final Tally tally = new Tally();
  private final long startedAt = System.nanoTime();
  private long shownAt = startedAt;
  private final List<SimulationSummary.Failed> failures = new ArrayList<>();

  private SimulationMain(SimulationOptions options, PrintStream out, PrintStream err) {
    this.options = options;
    this.out = out;
    this.err = err;
    this.details = options.has("--json") ? err : out;
  }

  /** Runs the simulation and exits. */
  public static void main(String[] arguments) {
    // Nothing here needs SLF4J's warning that it has no provider.
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    System.exit(run(arguments, System.out, System.err));
  }

  /** Runs the simulation and returns the exit code. */
  static int run(String[] arguments, PrintStream out, PrintStream err) {
    if (List.of(arguments).contains("--help")) {
      out.println(SimulationOptions.USAGE);
      return 0;
    }
    try {
      return new SimulationMain(SimulationOptions.parse(arguments), out, err).run();
    } catch (NoSuchFileException e) {
      return misused("there is no file " + e.getMessage(), err);
    } catch (CharacterCodingException _) {
      return misused("the plan is not UTF-8", err);
    } catch (IllegalArgumentException | PlanException | IOException e) {
      return misused(e.getMessage(), err);
    }
  }

  private static int misused(@Nullable String why, PrintStream err) {
    err.println(why);
    err.println(SimulationOptions.USAGE);
    return 2;
  }

  /** A run that another thread is playing. */
  private record Playing(Plan plan, String replay, Future<Played> played) {}

  /** Result of a run. */
  private record Played(Optional<Failure> failure, Tally tally, long traceHash) {}

  private int run() throws PlanException, IOException {
    Path file = options.plan();
    if (file != null) {
      Plan plan = Plan.parse(read(file));
      take(plan, "--plan " + file, play(plan));
    } else {
      runSeeds();
    }
    double seconds = (System.nanoTime() - startedAt) / 1e9;
    SimulationSummary summary = new SimulationSummary(tally, failures, seconds);
    if (options.has("--json")) {
      out.println(summary.json());
    } else if (options.has("--table") || !failures.isEmpty()) {
      out.println(summary.table());
    } else {
      out.println(summary.line());
    }
    return failures.isEmpty() ? 0 : 1;
  }

  private static List<String> read(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + " is a directory, not a plan");
    }
    return Files.readAllLines(file);
  }

  /**
   * Plays the runs in parallel on all processors, and takes their results in the order of the
   * seeds. With {@code --trace}, one run follows the other, so that their lines do not mix.
   */
  private void runSeeds() throws IOException {
    int jobs = Runtime.getRuntime().availableProcessors();
    ExecutorService players = Executors.newFixedThreadPool(jobs);
    Deque<Playing> playing = new ArrayDeque<>();
    String nodes = options.nodes() == 0 ? "" : " --nodes " + options.nodes();
    try {
      for (long seed = options.first(); seed <= options.last() && !isOver(); seed++) {
        Plan plan = PlanGenerator.generateWithLoad(seed, options.nodes());
        String replay = "--seeds " + seed + ".." + seed + nodes;
        if (options.has("--trace")) {
          take(plan, replay, play(plan));
        } else {
          playing.add(new Playing(plan, replay, players.submit(() -> play(plan))));
        }
        if (playing.size() > RUNS_AHEAD * jobs) {
          take(playing.remove());
        }
      }
      while (!playing.isEmpty() && !isOver()) {
        take(playing.remove());
      }
    } finally {
      players.shutdownNow();
    }
  }

  private boolean isOver() {
    return !failures.isEmpty() && options.has("--fail-fast");
  }

  private Played play(Plan plan) {
    Tally own = new Tally();
    Trace trace = options.has("--hashes") ? Trace.hashed(null) : new Trace();
    if (options.has("--trace")) {
      trace = Trace.hashed(details::println);
      details.print(plan);
    }
    Optional<Failure> failure = runner.play(plan, own, trace);
    return new Played(failure, own, trace.hash());
  }

  private void take(Playing next) throws IOException {
    try {
      take(next.plan(), next.replay(), next.played().get());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      throw new IllegalStateException("the simulator failed in " + next.replay(), e.getCause());
    }
  }

  private void take(Plan plan, String replay, Played played) throws IOException {
    tally.add(played.tally());
    if (options.has("--trace")) {
      details.printf(Locale.ROOT, "trace hash %016x%n", played.traceHash());
    }
    if (options.has("--hashes")) {
      details.printf(Locale.ROOT, "seed %d %016x%n", plan.settings().seed(), played.traceHash());
    }
    if (played.failure().isPresent()) {
      report(plan, played.failure().get(), replay);
    }
    showProgress();
  }

  private void report(Plan plan, Failure failure, String replay) throws IOException {
    details.printf(
        Locale.ROOT,
        "FAILED %s %s at %.3f ms of seed %d: %s%n",
        failure.property().id(),
        failure.property().section(),
        failure.virtualNanos() / 1e6,
        plan.settings().seed(),
        failure.what());
    details.print(failure.servers());
    if (failure.thrown() != null) {
      failure.thrown().printStackTrace(details);
    }
    details.println(
        "  replay: java -cp … io.quorate.testing.SimulationMain " + replay + " --trace");
    failures.add(new SimulationSummary.Failed(
        plan.settings().seed(),
        failure.property().id(),
        failure.virtualNanos(),
        failure.what(),
        options.has("--shrink") ? shrink(plan, failure).toString() : null));
  }

  /** Writes the smallest plan that fails in the same way to a file, and returns the file. */
  private Path shrink(Plan plan, Failure failure) throws IOException {
    Shrinker shrinker = new Shrinker(runner, plan, failure, MAX_SHRINKING_RUNS);
    Plan smallest = shrinker.shrink();
    String name = "seed-" + plan.settings().seed();
    Path file = Path.of(name + ".plan");
    if (options.plan() != null && Files.exists(file) && Files.isSameFile(file, options.plan())) {
      file = Path.of(name + "-smaller.plan");
    }
    Files.writeString(
        file,
        "# " + failure.property().id() + " "
            + failure.what().lines().findFirst().orElse("") + "\n" + smallest);
    details.printf(
        Locale.ROOT,
        "  %d of %d events are enough to fail (found in %d runs): %s%n",
        smallest.events().size(),
        plan.events().size(),
        shrinker.runs(),
        file);
    return file;
  }

  private void showProgress() {
    long now = System.nanoTime();
    if (now - shownAt >= PROGRESS_NANOS) {
      shownAt = now;
      err.printf(
          Locale.ROOT,
          "%d runs, %d failed, %,d events, %,.0f events/s%n",
          tally.runs(),
          failures.size(),
          tally.events(),
          tally.events() / ((now - startedAt) / 1e9));
    }
  }
}
