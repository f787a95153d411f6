// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import io.quorate.benchmark.cluster.Candidate;
import io.quorate.benchmark.results.RoundSelection;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of a measurement. */
final class Options {
  @Parameters(paramLabel = "PART", description = "${COMPLETION-CANDIDATES} (default: all).")
  private List<Part> parts = new ArrayList<>();

  @Option(
      names = "--dir",
      description = "Parent directory of the logs, on a real disk (default: ${DEFAULT-VALUE}).")
  private Path directory = Path.of("/var/tmp");

  @Option(names = "--rounds", description = "Rounds that count (default: 5, and 30 in failover).")
  private @Nullable Integer rounds;

  @Option(
      names = "--repeats",
      description = "Most disturbed rounds to repeat for each load (default: ${DEFAULT-VALUE}).")
  private int repeats = 2;

  @Option(
      names = "--slice",
      paramLabel = "<seconds>",
      description = "Time of one turn (default: 0.5 to 2, by part).")
  private @Nullable Double sliceSeconds;

  @Option(
      names = "--warm-up",
      paramLabel = "<seconds>",
      description = "Longest warm-up of each candidate (default: 4 to 160, by part).")
  private @Nullable Double warmUpSeconds;

  @Option(
      names = "--rewarm",
      paramLabel = "<seconds>",
      description = "Longest warm-up of a cluster from the previous part (default: as --warm-up).")
  private @Nullable Double rewarmSeconds;

  @Option(
      names = "--in-flight",
      split = ",",
      paramLabel = "<number>",
      description =
          "Numbers of requests in flight, or of threads on each server (default: by part).")
  private List<Integer> inFlight = new ArrayList<>();

  @Option(
      names = "--offered",
      split = ",",
      paramLabel = "<rate>",
      description = "Commands a second in open, busy-groups and long-link (default: by part).")
  private List<Integer> offered = new ArrayList<>();

  @Option(
      names = "--size",
      paramLabel = "<MiB>",
      description = "Size of the database in catch-up (default: ${DEFAULT-VALUE}).")
  private int mebibytes = 2048;

  @Option(
      names = "--skip",
      split = ",",
      paramLabel = "<stage>",
      description = "Stages of a part to leave out: ${COMPLETION-CANDIDATES}.")
  private List<Stage> skipped = new ArrayList<>();

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "<candidate>",
      description = "Runs only the candidates with these names, as the tables print them.")
  private List<String> only = new ArrayList<>();

  @Option(
      names = "--other-build",
      paramLabel = "<class path>",
      description = "Classes of raft-core, raft-json, raft-structures and raft-transport-netty from"
          + " another build. The candidates Quorate and bytes also run with them.")
  private String otherBuild = "";

  @Option(
      names = "--jvm-option",
      paramLabel = "<option>",
      description = "Option for each measured JVM, such as that of a profiler.")
  private List<String> jvmOptions = new ArrayList<>();

  /** Throws an {@link IllegalArgumentException} that names the first wrong option. */
  void check() {
    require(
        Files.isDirectory(directory) && Files.isWritable(directory),
        "--dir " + directory + " is not a writable directory");
    if (rounds != null) {
      requireBetween("--rounds", rounds, 1, 1000);
    }
    requireBetween("--repeats", repeats, 0, 1000);
    requireBetween("--size", mebibytes, 1, 1 << 20);
    inFlight.forEach(amount -> requireBetween("--in-flight", amount, 1, 10_000));
    offered.forEach(amount -> requireBetween("--offered", amount, 1, 1_000_000));
    require(
        !skipped.contains(Stage.MAIN)
            || !offered.isEmpty()
            || parts().stream().noneMatch(part -> stages(part).contains(Stage.FRACTIONS)),
        "--skip main leaves the stage fractions without a rate: skip it too, or set --offered");
    require(
        sliceSeconds == null || (sliceSeconds >= 0.01 && sliceSeconds <= 600),
        "--slice must be from 0.01 to 600, not " + sliceSeconds);
    require(
        warmUpSeconds == null || (warmUpSeconds >= 0 && warmUpSeconds <= 3600),
        "--warm-up must be from 0 to 3600, not " + warmUpSeconds);
    require(
        rewarmSeconds == null || (rewarmSeconds >= 0 && rewarmSeconds <= 3600),
        "--rewarm must be from 0 to 3600, not " + rewarmSeconds);
    List<String> names = parts().stream()
        .flatMap(part -> part.candidates().stream().map(Candidate::name))
        .distinct()
        .toList();
    only.forEach(name -> require(names.contains(name), "--only " + name + " is none of " + names));
    if (!otherBuild.isEmpty()) {
      // A JVM ignores an entry that does not exist, and would compare this build with itself.
      for (String entry : otherBuild.split(File.pathSeparator, -1)) {
        require(
            !entry.isEmpty() && Files.exists(Path.of(entry.replaceFirst("\\*$", ""))),
            "--other-build: '" + entry + "' does not exist");
      }
    }
  }

  private static void requireBetween(String option, int value, int least, int most) {
    require(
        value >= least && value <= most,
        option + " must be from " + least + " to " + most + ", not " + value);
  }

  private static void require(boolean condition, String reason) {
    if (!condition) {
      throw new IllegalArgumentException(reason);
    }
  }

  List<Part> parts() {
    return parts.isEmpty() ? List.of(Part.values()) : parts.stream().distinct().toList();
  }

  List<Candidate> candidates(Part part) {
    List<Candidate> chosen = part.candidates().stream()
        .filter(candidate -> only.isEmpty() || only.contains(candidate.name()))
        .toList();
    Stream<Candidate> others = chosen.stream()
        .filter(each -> !otherBuild.isEmpty() && each.name().matches("Quorate|bytes"))
        .map(each -> each.withBuild(otherBuild));
    return Stream.concat(chosen.stream(), others).toList();
  }

  Path directory() {
    return directory;
  }

  RoundSelection newSelection(Part part) {
    return new RoundSelection(rounds == null ? part.rounds() : rounds, repeats);
  }

  Duration slice(Part part) {
    return seconds(sliceSeconds == null ? part.sliceSeconds() : sliceSeconds);
  }

  /** Returns the time for which the disk is measured alone. */
  Duration diskTime() {
    return seconds(sliceSeconds == null ? 4 : Math.min(4, 4 * sliceSeconds));
  }

  Duration warmUp(Part part) {
    return seconds(warmUpSeconds == null ? part.warmUpSeconds() : warmUpSeconds);
  }

  Duration rewarm(Part part) {
    return rewarmSeconds == null ? warmUp(part) : seconds(rewarmSeconds);
  }

  private static Duration seconds(double seconds) {
    return Duration.ofMillis(Math.round(seconds * 1000));
  }

  List<Integer> inFlight(Integer... defaults) {
    return inFlight.isEmpty() ? List.of(defaults) : inFlight.stream().distinct().toList();
  }

  List<Integer> offered(Integer... defaults) {
    return offered.isEmpty() ? List.of(defaults) : offered.stream().distinct().toList();
  }

  List<Stage> stages(Part part) {
    return part.stages().stream().filter(stage -> !skipped.contains(stage)).toList();
  }

  int mebibytes() {
    return mebibytes;
  }

  List<String> jvmOptions() {
    return jvmOptions;
  }
}
