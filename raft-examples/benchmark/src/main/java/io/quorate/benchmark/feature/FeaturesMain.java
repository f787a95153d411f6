// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.cluster.Machine;
import io.quorate.benchmark.results.Report;
import io.quorate.benchmark.results.Results;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of the benchmark of all features. */
@Command(
    name = "raft-examples/benchmark/run features",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description = "Times each feature beside its peers. The exit code is 1 if a turn failed.")
public final class FeaturesMain implements Callable<Integer> {
  private enum Row {
    TYPED,
    NOTIFICATIONS,
    STRUCTURES,
    SQLITE,
    RECOVERY,
    CLI
  }

  @Parameters(paramLabel = "ROW", description = "${COMPLETION-CANDIDATES} (default: all).")
  private List<Row> rows = new ArrayList<>();

  @Option(names = "--inputs", description = "Set of inputs: ${COMPLETION-CANDIDATES}.")
  private Inputs inputs = Inputs.FIRST;

  @Option(names = "--size", paramLabel = "<MiB>", description = "Size of the large database.")
  private @Nullable Integer mebibytes;

  @Option(names = "--rounds", description = "Rounds of each load.")
  private int rounds = 5;

  @Option(names = "--slice", paramLabel = "<seconds>", description = "Time of one turn.")
  private double slice = 0.5;

  @Option(
      names = "--warm-up",
      paramLabel = "<seconds>",
      description =
          "Warm-up of each candidate for a row's first load. Later loads get a twentieth.")
  private double warmUp = 30;

  @Option(
      names = "--other-build",
      paramLabel = "<class path>",
      description = "Classes of another build of Quorate, which runs beside this one.")
  private String otherBuild = "";

  @Option(names = "--jvm-option", description = "Option for each measured JVM.")
  private List<String> jvmOptions = new ArrayList<>();

  @Option(names = "--dir", description = "Parent directory of the data, on a real disk.")
  private Path directory = Path.of("/var/tmp");

  @Option(names = "--out", description = "Directory for results.csv.")
  private Path out = Path.of("target", "benchmark", "features");

  private FeaturesMain() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new FeaturesMain())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .execute(arguments));
  }

  static String titleOf(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  @Override
  public Integer call() throws Exception {
    Path file = Files.createDirectories(out).resolve("results.csv");
    Results all = new Results(
        List.of(
            "commit: " + System.getProperty("benchmark.commit", "unknown"),
            "machine: " + Machine.describe(directory),
            "inputs: " + titleOf(inputs)),
        List.of());
    all.notes().forEach(note -> System.out.println("- " + note));
    for (Row row : rows.isEmpty() ? List.of(Row.values()) : rows) {
      Results results = measure(row);
      System.out.print("\n## " + titleOf(row) + "\n" + new Report(results.samples()).table());
      results.notes().forEach(note -> System.out.println("- " + note));
      all = all.plus(results);
      Files.writeString(file, all.toCsv());
    }
    return all.failed() == 0 ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }

  private Results measure(Row row) throws Exception {
    Rounds turns = new Rounds(titleOf(row), rounds, seconds(slice), seconds(warmUp));
    int large = mebibytes == null ? inputs.largeMebibytes : mebibytes;
    try (Processes processes = new Processes(directory, jvmOptions)) {
      Setup setup = new Setup(processes, turns, inputs, otherBuild, large);
      switch (row) {
        case TYPED -> TypedRow.run(setup);
        case NOTIFICATIONS -> NotificationsRow.run(setup);
        case STRUCTURES -> StructuresRow.run(setup);
        case SQLITE -> SqliteRow.run(setup);
        case RECOVERY -> RecoveryRow.run(setup);
        case CLI -> CommandLineRow.run(setup);
      }
    }
    return turns.results();
  }

  private static Duration seconds(double seconds) {
    return Duration.ofMillis(Math.round(seconds * 1000));
  }
}
