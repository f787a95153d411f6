// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import io.quorate.examples.torture.Outcome;
import io.quorate.examples.torture.Report;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of the soak test. It fills all groups, writes to them during the {@link Disturbances},
 * and then lets the cluster recover by itself. No check depends on the speed of the machine.
 */
final class Soak {
  /** The archive keeps this number of commands of 512 KiB at the beginning of the shared log. */
  private static final int ARCHIVE_COMMANDS = 40;

  private static final int STEPS_BETWEEN_HEAPS = 5;

  /** Shortest test that must show level resources. In a shorter one, they are still growing. */
  private static final Duration LONG_ENOUGH = Duration.ofMinutes(20);

  private static final Pattern SNAPSHOTS_OF_GROUP = Pattern.compile("g(\\d+)\\b.*");

  private final List<Machine> machines;
  private final List<Machine> servers;
  private final Report report;
  private final PrintStream out;
  private final Catalog catalog;
  private final Resources resources;
  private final Writers writers;
  private final Disturbances disturbances;

  /** Takes the two servers and then the witness, none of which runs yet. */
  Soak(List<Machine> machines, Load load, long seed, Report report, PrintStream out) {
    SplittableRandom random = new SplittableRandom(seed);
    this.machines = machines;
    this.servers = machines.subList(0, 2);
    this.report = report;
    this.out = out;
    catalog = new Catalog(report);
    resources = new Resources(machines, report);
    writers = new Writers(servers, catalog, load, random.split(), report);
    disturbances = new Disturbances(machines, catalog, load, random.split(), report);
  }

  /** Runs the test, adds its problems to the report, and prints its measurements. */
  void run(Duration duration) throws IOException, InterruptedException {
    disturbances.mend();
    report.writesBegin();
    writeToAll();
    for (int i = 0; i < ARCHIVE_COMMANDS; i++) {
      await(
          "the archive takes no command",
          () -> catalog.archive().write(servers.get(0), 0, 512 << 10));
    }
    writers.start();
    try {
      disturb(duration);
      disturbances.mend();
    } finally {
      writers.stop();
    }
    requireRecovery();
    resources.measureDisks(1);
    if (duration.compareTo(LONG_ENOUGH) >= 0 && report.problems().isEmpty()) {
      resources.requireLevel();
    }
    out.println("acknowledged commands of the busy groups: " + (writers.bytes() >> 20) + " MiB");
    resources.print(out);
  }

  private void disturb(Duration duration) throws IOException, InterruptedException {
    long start = System.nanoTime();
    for (int step = 0; report.problems().isEmpty(); step++) {
      double progress = Math.min(1, (double) (System.nanoTime() - start) / duration.toNanos());
      if (progress >= 1 && disturbances.hasHadAllFaults()) {
        return;
      }
      resources.measureDisks(progress);
      if (step % STEPS_BETWEEN_HEAPS == 0) {
        resources.measureHeaps(progress);
      }
      if (step % 60 == 0) {
        out.printf("%.0f %%: %s%n", 100 * progress, report.progress());
      }
      disturbances.step(progress);
      Thread.sleep(1_000);
    }
  }

  private void writeToAll() throws InterruptedException {
    for (Ledger ledger : catalog.all()) {
      await(
          "group " + ledger.group() + " takes no command",
          () -> ledger.write(servers.get(0), 0, 100));
    }
  }

  /** Requires that every group works and is complete on every server, with no operator. */
  private void requireRecovery() throws IOException, InterruptedException {
    writeToAll();
    for (Ledger ledger : catalog.all()) {
      for (Machine server : servers) {
        await(server + " answers no read in group " + ledger.group(), () -> ledger.check(server));
      }
      awaitWitness(ledger.group());
    }
    for (Machine machine : machines) {
      await(machine + " needs an operator", () -> machine.send("health").join());
      requireOnlyPresentGroups(machine);
    }
  }

  private void awaitWitness(long group) throws InterruptedException {
    String request = "committed " + group;
    long needed = servers.get(0).ask(request).map(Long::valueOf).orElse(Long.MAX_VALUE);
    await("the witness does not catch up in group " + group, () -> {
      long has = machines.get(2).ask(request).map(Long::valueOf).orElse(0L);
      return has >= needed ? "ok" : "it has " + has + " of " + needed + " entries";
    });
  }

  private void requireOnlyPresentGroups(Machine machine) throws IOException {
    if (!report.problems().isEmpty()) {
      return;
    }
    Set<Long> present =
        catalog.all().stream().map(Ledger::group).collect(Collectors.toCollection(TreeSet::new));
    String logs = machine.ask("stored").orElse("unknown");
    if (!logs.equals(present.toString())) {
      report.problem(machine + " has logs of the groups " + logs + " instead of " + present);
    }
    try (Stream<Path> files = Files.list(machine.data().resolve("snapshots"))) {
      files
          .map(file -> SNAPSHOTS_OF_GROUP.matcher(file.getFileName().toString()))
          .filter(name -> name.matches() && !present.contains(Long.valueOf(name.group(1))))
          .forEach(
              name -> report.problem(machine + " keeps " + name.group() + " of a deleted group"));
    }
  }

  /** Repeats a request until it succeeds, unless the test has a problem. */
  private void await(String otherwise, Supplier<String> request) throws InterruptedException {
    long deadline = System.nanoTime() + Machine.TIMEOUT.toNanos();
    while (report.problems().isEmpty()) {
      String answer = request.get();
      if (Outcome.of(answer) == Outcome.OK) {
        return;
      }
      if (System.nanoTime() - deadline > 0) {
        report.problem(otherwise + ": " + answer);
      }
      Thread.sleep(100);
    }
  }
}
