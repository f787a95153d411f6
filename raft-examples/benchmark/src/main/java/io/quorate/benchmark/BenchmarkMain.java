// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import io.quorate.benchmark.cluster.DiskFloor;
import io.quorate.benchmark.cluster.Machine;
import io.quorate.benchmark.results.LatencyPlot;
import io.quorate.benchmark.results.Report;
import io.quorate.benchmark.results.Results;
import io.quorate.benchmark.results.Sample;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line of the benchmark. */
@Command(
    name = BenchmarkMain.NAME,
    sortOptions = false,
    description = "Measures Quorate beside other Raft libraries. It needs Linux.",
    footer = {
      "\"run features --help\" describes the benchmark of all features.",
      "The script builds first, unless the environment has NO_BUILD=1.",
      "The exit code is 1 if a request or a process failed, and 2 for wrong options."
    })
public final class BenchmarkMain implements Callable<Integer> {
  static final String NAME = "raft-examples/benchmark/run";

  @Spec
  private CommandSpec command;

  @Mixin
  private final Options options = new Options();

  @Option(
      names = "--out",
      description = "Directory for results.csv and the plots (default: ${DEFAULT-VALUE}).")
  private Path out = Path.of("target", "benchmark");

  @Option(
      names = "--report",
      paramLabel = "<file>",
      description = "Measures nothing, but prints the tables and draws the plots of these results.")
  private @Nullable Path earlier;

  @SuppressWarnings("UnusedVariable")
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help.")
  private boolean help;

  private BenchmarkMain() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new CommandLine(new BenchmarkMain())
        .setParameterExceptionHandler((wrong, arguments) -> {
          wrong.getCommandLine().getErr().println(reason(wrong) + "\nSee --help.");
          return CommandLine.ExitCode.USAGE;
        })
        .setExecutionExceptionHandler((failure, line, parsed) -> {
          line.getErr().println("The benchmark failed: " + failure);
          return CommandLine.ExitCode.SOFTWARE;
        });
  }

  private static String reason(ParameterException wrong) {
    if (wrong instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()) {
      return unmatched.getUnmatched().get(0) + " is not a part. The parts are "
          + Stream.of(Part.values()).map(Part::toString).collect(Collectors.joining(", ")) + ".";
    }
    return String.valueOf(wrong.getMessage());
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    try {
      options.check();
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()));
    }
    Results results = earlier == null ? measure() : read(earlier);
    report(results);
    return results.failed() == 0 ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }

  private Results read(Path file) {
    try {
      // Unlike readString, this leaves a binary file to the check of the header.
      return Results.parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
    } catch (NoSuchFileException _) {
      throw wrong("--report " + file + " does not exist");
    } catch (IOException _) {
      throw wrong("--report " + file + " is not a readable file");
    } catch (IllegalArgumentException e) {
      throw wrong("--report " + file + " is not a results file: " + e.getMessage());
    }
  }

  /** Writes the file after each round of a load, so that a failure loses only that round. */
  private Results measure() throws IOException, InterruptedException {
    Path file = outputFile("results.csv");
    List<String> arguments = command.commandLine().getParseResult().originalArgs().stream()
        .map(word -> word.matches(".*[\\s*].*") ? "'" + word + "'" : word)
        .toList();
    List<String> notes = List.of(
        "commit: " + System.getProperty("benchmark.commit", "unknown"),
        "machine: " + Machine.describe(options.directory()),
        "command: " + (NAME + " " + String.join(" ", arguments)).strip(),
        "started: " + Instant.now().truncatedTo(ChronoUnit.SECONDS),
        "disk alone: " + DiskFloor.measure(options.directory(), options.diskTime()));
    Results results = new Results(notes, List.of());
    PrintWriter progress = command.commandLine().getErr();
    try (Clusters clusters = new Clusters(options)) {
      for (Part part : options.parts()) {
        if (!options.candidates(part).isEmpty() && !options.stages(part).isEmpty()) {
          Results before = results;
          results = before.plus(new PartRunner(part, options, clusters, progress)
              .run(more -> save(file, before.plus(more))));
        }
      }
      clusters.keepOnly(List.of());
    }
    progress.println("The results are in " + file);
    return results;
  }

  private static void save(Path file, Results results) throws IOException {
    Path next = Files.writeString(Path.of(file + ".tmp"), results.toCsv());
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private void report(Results results) throws IOException {
    PrintWriter text = command.commandLine().getOut();
    List<Path> plots = new ArrayList<>();
    results.notes().forEach(note -> text.println("- " + note));
    for (Part part : options.parts()) {
      List<Sample> samples = results.samples().stream()
          .filter(sample -> sample.part().equals(part.toString()))
          .toList();
      if (!samples.isEmpty()) {
        text.print("\n## " + part.title() + "\n" + new Report(samples).toMarkdown());
        if (part == Part.OPEN) {
          Results drawn = new Results(results.notes(), samples);
          String svg = LatencyPlot.toSvg(part.title(), drawn);
          plots.add(Files.writeString(outputFile(part + ".svg"), svg));
        }
      }
    }
    text.print("\n## Legend\n" + Report.LEGEND);
    text.flush();
    plots.forEach(plot -> command.commandLine().getErr().println("Wrote the plot " + plot));
  }

  private Path outputFile(String name) {
    try {
      return Files.createDirectories(out).resolve(name);
    } catch (IOException _) {
      throw wrong(
          "--out " + out + " cannot be a directory: a file is in the way, or it is not writable");
    }
  }

  private ParameterException wrong(String reason) {
    return new ParameterException(command.commandLine(), reason);
  }
}
