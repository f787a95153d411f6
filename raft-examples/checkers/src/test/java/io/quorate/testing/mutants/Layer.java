// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.mutants;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A kind of test that searches for mutants. */
enum Layer {
  /** All scenarios. If none fails, they run again with late disks. */
  SCENARIOS(Duration.ofMinutes(1)) {
    @Override
    List<List<String>> commands(SearchBudget budget) {
      String main = "io.quorate.testing.ScenarioMain";
      return List.of(
          List.of(FAST_COMPILER, main, budget.scenarios().toString()),
          List.of(FAST_COMPILER, main, "--late", budget.scenarios().toString()));
    }

    @Override
    String describe(List<String> command, List<String> output) {
      long failed = output.stream().filter(line -> line.startsWith("FAIL ")).count();
      return failed + (command.contains("--late") ? " late" : "");
    }
  },

  /** The model checker, with several presets and a maximum number of states. */
  MODEL(Duration.ofMinutes(5)) {
    private static final String MAX_STATES = "250000";

    @Override
    List<List<String>> commands(SearchBudget budget) {
      List<List<String>> commands = new ArrayList<>();
      for (String preset : List.of("two", "three", "two-change", "three-change", "figure-8")) {
        commands.add(List.of(
            FAST_COMPILER, "io.quorate.testing.ModelCheckMain", preset, "--limit", MAX_STATES));
      }
      return commands;
    }

    @Override
    String describe(List<String> command, List<String> output) {
      return command.get(2);
    }
  },

  /** The unit tests of the sessions, of the runtime, and of some parts of the core. */
  UNIT_TESTS(Duration.ofMinutes(3)) {
    @Override
    List<List<String>> commands(SearchBudget budget) {
      return List.of(List.of(FAST_COMPILER, UnitTestsMain.class.getName()));
    }

    @Override
    String describe(List<String> command, List<String> output) {
      return match(Pattern.compile("FAILED (.*)"), "`$1`", output);
    }

    @Override
    boolean runs(Mutant mutant) {
      return mutant.file().startsWith("session/")
          || mutant.file().startsWith("runtime/")
          || mutant.file().equals("core/progress/FailedCommandEvidence.java")
          || mutant.name().startsWith("question-from-")
          || mutant.file().equals("core/Quiescence.java")
          || mutant.file().equals("core/clock/ClusterClock.java")
          || mutant.file().equals("core/Formation.java");
    }
  },

  /**
   * The simulation of whole servers in virtual time, of first starts, of contention and of gray
   * faults.
   */
  SIMULATION(Duration.ofMinutes(3)) {
    // Number of seeds in a short run, which finds most mutants.
    private static final int SHORT_RUN = 100;

    @Override
    List<List<String>> commands(SearchBudget budget) {
      List<String> shortRun = simulate(1, Math.min(SHORT_RUN, budget.seeds()));
      List<String> starts = List.of(
          FAST_COMPILER, "io.quorate.testing.FirstStartMain", String.valueOf(budget.seeds()));
      List<String> gray = List.of(
          FAST_COMPILER,
          "io.quorate.testing.simulation.gray.GrayMain",
          "--fail-fast",
          "1.." + budget.seeds());
      List<String> contention =
          Stream.concat(gray.stream(), Stream.of("--contention")).toList();
      return budget.seeds() <= SHORT_RUN
          ? List.of(shortRun, starts, contention, gray)
          : List.of(shortRun, starts, contention, gray, simulate(SHORT_RUN + 1, budget.seeds()));
    }

    private List<String> simulate(int from, int to) {
      String compiler = to <= SHORT_RUN ? FAST_COMPILER : "-XX:+TieredCompilation";
      String main = "io.quorate.testing.SimulationMain";
      return List.of(compiler, main, "--fail-fast", "--seeds", from + ".." + to);
    }

    @Override
    String describe(List<String> command, List<String> output) {
      return match(Pattern.compile("FAILED (\\w+)\\b.* of seed (\\d+):.*"), "seed $2: $1", output);
    }

    @Override
    int effort(SearchBudget budget) {
      return budget.seeds();
    }

    @Override
    boolean runs(Mutant mutant) {
      return true;
    }
  };

  /** Option that makes short runs faster: the JVM uses only its fast compiler. */
  private static final String FAST_COMPILER = "-XX:TieredStopAtLevel=1";

  private final Duration maxSilence;

  Layer(Duration maxSilence) {
    this.maxSilence = maxSilence;
  }

  /** Returns how long a test may print nothing. After that, it counts as hanging. */
  Duration maxSilence() {
    return maxSilence;
  }

  /**
   * Returns the commands to run, until one of them finds the mutant. A command consists of a JVM
   * option, a class and its arguments.
   */
  abstract List<List<String>> commands(SearchBudget budget);

  /** Describes the failure of a command in a few words, from its output. */
  abstract String describe(List<String> command, List<String> output);

  /** Returns whether the layer runs the mutated code. Only the simulation runs the runtime. */
  boolean runs(Mutant mutant) {
    return !mutant.file().startsWith("runtime/");
  }

  /**
   * Returns the part of the budget that the layer uses, as a number. If a mutant is not found, a
   * greater effort may still find it.
   */
  int effort(SearchBudget budget) {
    return 0;
  }

  /**
   * Returns the description for the first line that matches the pattern. Without such a line,
   * returns the first exception in the output, or else the last line.
   */
  private static String match(Pattern pattern, String description, List<String> output) {
    for (Pattern any : List.of(pattern, Pattern.compile(".*?(\\w+(Exception|Error)\\b.*)"))) {
      for (String line : output) {
        Matcher found = any.matcher(line);
        if (found.matches()) {
          return found.replaceFirst(any == pattern ? description : "$1");
        }
      }
    }
    return output.isEmpty() ? "" : output.getLast();
  }

  /** Returns the layers with these names, for example {@code scenarios,simulation}. */
  static List<Layer> of(String names) {
    List<Layer> layers = new ArrayList<>();
    for (String name : names.split(",", -1)) {
      layers.add(valueOf(name.strip().toUpperCase(Locale.ROOT)));
    }
    return layers;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
