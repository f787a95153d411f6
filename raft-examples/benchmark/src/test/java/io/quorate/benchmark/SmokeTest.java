// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.results.Metric;
import io.quorate.benchmark.results.Results;
import io.quorate.benchmark.results.Sample;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs each library for a moment, through the script. */
class SmokeTest {
  private static final String BRIEFLY = " --in-flight 16 --offered 200 --size 4 --warm-up 0"
      + " --slice 0.1 --rounds 1 --repeats 0 --jvm-option=-XX:TieredStopAtLevel=1";

  @TempDir
  private Path data;

  @TempDir
  private Path out;

  @Test
  void measuresRequests() throws Exception {
    List<Path> buffers = sharedMemory();
    assertThat(run(
            "open usual reads --only Quorate,bytes,jgroups-raft,SOFAJRaft,Aeron,Ratis,Ratis-Netty"))
        .hasSize(27)
        .allMatch(sample -> sample.get(Metric.RATE) > 0)
        .anyMatch(sample -> sample.get(Metric.SYNC_RATE) > 0);
    assertThat(out.resolve("open.svg")).exists();
    assertThat(sharedMemory()).isSubsetOf(buffers);
  }

  @Test
  void measuresEachFeature() throws Exception {
    String briefly = "--inputs trial --warm-up 0 --slice 0.01 --rounds 1"
        + " --jvm-option=-XX:TieredStopAtLevel=1";
    Process process = start(List.of("./run", "features"), briefly);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(output).isZero();
    assertThat(samples()).allMatch(SmokeTest::hasMainFigure);
    assertThat(samples().stream().map(Sample::part).distinct()).hasSize(6);
    assertThat(data).isEmptyDirectory();
  }

  private static List<Path> sharedMemory() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("/dev/shm"))) {
      return files
          .filter(file -> file.toString().matches(".*/(aeron|quorate-bench)-.*"))
          .toList();
    }
  }

  @Test
  void measuresCatchUpAndFailover() throws Exception {
    assertThat(run("catch-up failover --only Quorate"))
        .hasSize(4)
        .allMatch(SmokeTest::hasMainFigure);
  }

  @Test
  @EnabledIfSystemProperty(named = "quorate.thorough", matches = "true")
  void measuresTheSameForThePeers() throws Exception {
    assertThat(run("catch-up failover usual-zones --only jgroups-raft,SOFAJRaft,Ratis,copy"))
        .hasSize(14)
        .allMatch(SmokeTest::hasMainFigure);
  }

  @Test
  void aPeerThatFailsLeavesTheFiguresOfTheOthers() throws Exception {
    // Without the script, the jars of the peers are missing.
    List<String> java = List.of(
        System.getProperty("java.home") + "/bin/java",
        "-cp",
        "target/raft-benchmark.jar:target/lib/*",
        BenchmarkMain.class.getName());
    assertThat(run(java, "usual-zones --only TLS,jgroups-raft", 1))
        .hasSize(4)
        .allMatch(sample ->
            sample.get(sample.candidate().equals("TLS") ? Metric.RATE : Metric.FAILED) > 0);
    assertThat(out.resolve("results.csv")).content().contains("jgroups-raft FAILED");
  }

  @Test
  @EnabledIfSystemProperty(named = "quorate.thorough", matches = "true")
  void aKilledPeerStartsAgainAndASignalKeepsTheResults() throws Exception {
    Process process = start(
        List.of("./run"), "reads --only SOFAJRaft" + BRIEFLY.replace("--rounds 1", "--rounds 99"));
    List<String> output = new ArrayList<>();
    process.inputReader().lines().forEach(line -> {
      output.add(line);
      if (line.equals("reads: round 2")) {
        process.children().forEach(ProcessHandle::destroyForcibly);
      } else if (line.equals("reads: round 5")) {
        process.toHandle().destroy();
      }
    });
    process.waitFor();

    assertThat(output).filteredOn(line -> line.contains("SOFAJRaft FAILED")).hasSize(1);
    assertThat(samples()).last().matches(SmokeTest::hasMainFigure);
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void measuresDiscovery() throws Exception {
    try (DiscoveryCosts costs = new DiscoveryCosts(data, Duration.ofSeconds(5))) {
      assertThat(costs.killInstances(1, 2, 3))
          .singleElement()
          .satisfies(notice -> assertThat(notice.afterKill()).isGreaterThan(notice.afterServer()));
      assertThat(costs.entriesPerSecond(150)).isPositive();
    }
    assertThat(data).isEmptyDirectory();
  }

  private static boolean hasMainFigure(Sample sample) {
    return Stream.of(Metric.SECONDS, Metric.PAUSE_SECONDS, Metric.RATE)
        .anyMatch(metric -> sample.get(metric) > 0);
  }

  private List<Sample> run(String arguments) throws Exception {
    return run(List.of("./run"), arguments, 0);
  }

  private List<Sample> run(List<String> program, String arguments, int exitCode) throws Exception {
    Process process = start(program, arguments + BRIEFLY);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    assertThat(data).isEmptyDirectory();
    return samples();
  }

  private Process start(List<String> program, String arguments) throws Exception {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("--dir=" + data, "--out=" + out));
    command.addAll(List.of(arguments.split(" ", -1)));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("NO_BUILD", "1");
    return builder.start();
  }

  private List<Sample> samples() throws Exception {
    return Results.parse(Files.readString(out.resolve("results.csv"))).samples();
  }
}
