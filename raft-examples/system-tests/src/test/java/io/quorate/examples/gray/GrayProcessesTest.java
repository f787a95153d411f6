// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.ClassLocation;
import io.quorate.fixtures.Jvm;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each fault on a new cluster, and prints a table. These system properties change the run:
 *
 * <ul>
 *   <li>{@code gray.rows}: {@code all}, or rows such as
 *       {@code leader:disk_hung,all:send_slow:short}. The words after the fault are names of
 *       {@link Row.Option}.
 *   <li>{@code gray.contention}: {@code all}, or names of {@link ContentionRow} such as
 *       {@code large,burst_client}
 *   <li>{@code gray.parallel}: the number of clusters that run at the same time
 *   <li>{@code gray.jars}: a directory with the jars of another release, including those of the
 *       command line and the dependencies. The test then only measures.
 * </ul>
 *
 * <p>A fault is judged after two request timeouts. A busy machine may need longer, so a row fails
 * only if a promise is still broken after {@link Await#LIMIT}. The table names the late promises.
 */
@Tag("slow")
class GrayProcessesTest {
  private static final String SAMPLE = "leader:receive_slow followers:disk_hung";
  private static final String ALL = """
      leader:disk_slow leader:disk_hung leader:apply_slow leader:cpu_slow
      leader:send_slow leader:send_lossy leader:receive_slow leader:receive_hung
      follower:apply_hung follower:cpu_hung follower:send_hung follower:receive_lossy
      follower:receive_slow followers:disk_hung all:apply_slow all:send_slow
      leader:send_slow:short leader:receive_slow:short leader:cpu_slow:short all:send_slow:short
      leader:send_slow:witness leader:send_slow:witness:short leader:send_slow:groups:short
      """;

  private static final Duration ROW_LIMIT = Duration.ofMinutes(4);

  private final String jars = System.getProperty("gray.jars", "");

  /** The line of a row in the table, and its broken promises. */
  private record Result(String line, List<String> failures) {}

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  @DisplayName("one sick server does not stop the service, and all reports tell what callers get")
  @Tag("thorough")
  void grayFaults(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    String chosen =
        System.getProperty("gray.rows", Boolean.getBoolean("quorate.thorough") ? ALL : SAMPLE);
    List<Row> rows = Row.parse(chosen.equals("all") ? ALL : chosen);
    int parallel = Integer.getInteger("gray.parallel", 4);
    List<String> failures = new ArrayList<>();
    System.out.println(Judgement.HEADER);
    for (int first = 0; first < rows.size(); first += parallel) {
      for (Result result :
          runTogether(rows.subList(first, Math.min(first + parallel, rows.size())), directory)) {
        System.out.println(result.line);
        failures.addAll(result.failures);
      }
    }
    assertThat(failures).isEmpty();
  }

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  @DisplayName("one caller does not harm another, and an overload ends when its load ends")
  void contention(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    List<ContentionRow> rows = ContentionRow.parse(System.getProperty(
        "gray.contention", Boolean.getBoolean("quorate.thorough") ? "all" : "large"));
    List<ChildProcess> processes = new ArrayList<>();
    try {
      for (ContentionRow row : rows) {
        // A long garbage collection would pause all servers of a row beyond the election timeout.
        ProcessBuilder command = jvm("-Xmx512m", "-Xmn8m")
            .running(ContentionRow.class, row)
            .redirectError(directory.resolve(row + ".log").toFile());
        ChildProcess process = ChildProcess.start(command, directory.resolve(row + ".txt"));
        processes.add(process);
        if (row.isBurst()) {
          // A starting JVM takes a whole core.
          Await.until(() -> !process.output().isEmpty());
        } else {
          process.awaitExit(ROW_LIMIT);
        }
      }
      System.out.println(ContentionRow.HEADER);
      for (ChildProcess process : processes) {
        process.awaitExit(ROW_LIMIT);
        System.out.println(process.output().strip());
      }
      assertThat(processes)
          .extracting(ChildProcess::output)
          .as("the rows, with the logs in %s", directory)
          .allMatch(line ->
              jars.isEmpty() ? line.contains(ContentionRow.KEPT) : line.strip().startsWith("|"));
    } finally {
      processes.forEach(ChildProcess::close);
    }
  }

  private Jvm jvm(String... heap) {
    Jvm jvm = Jvm.quick(heap).options("-Dorg.slf4j.simpleLogger.defaultLogLevel=info");
    return jars.isEmpty()
        ? jvm
        : jvm.classPath(ClassLocation.of(ServerMain.class), jars + File.separator + "*");
  }

  /** Starts all clusters before the first fault, because a starting JVM takes a whole core. */
  private List<Result> runTogether(List<Row> rows, Path directory) throws Exception {
    Jvm jvm = jvm("-Xmx128m", "-Xmn8m");
    List<Cluster> clusters = new ArrayList<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Row row : rows) {
        Cluster cluster = new Cluster(row, directory);
        clusters.add(cluster);
        cluster.start(jvm);
        cluster.awaitHealthy();
      }
      List<Result> results = new ArrayList<>();
      for (Future<Result> result : threads.invokeAll(
          clusters.stream().<Callable<Result>>map(cluster -> () -> run(cluster)).toList())) {
        results.add(result.get());
      }
      return results;
    } finally {
      threads.shutdownNow();
      clusters.forEach(Cluster::close);
    }
  }

  private Result run(Cluster cluster) throws Exception {
    cluster.plantFault();
    Judgement judgement = cluster.judge(2 * Judgement.REQUEST_TIMEOUT + Judgement.WINDOW);
    if (!jars.isEmpty()) {
      return new Result(judgement.toLine(), List.of());
    }
    while (!judgement.broken().isEmpty() && judgement.until() < Await.LIMIT.toMillis()) {
      judgement = cluster.judge(judgement.until() + Judgement.WINDOW);
    }
    // The followers commit without the slow disk of their leader.
    assertThat(judgement.hasFaultShown() || judgement.row().fault() == Fault.DISK_SLOW)
        .as("the fault has an effect: %s", cluster)
        .isTrue();
    cluster.endFault();
    cluster.awaitHealthy();
    return new Result(
        judgement.toLine(),
        judgement.broken().stream()
            .map(promise -> "promise " + promise + ": " + cluster)
            .toList());
  }
}
