// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.results.Metric;
import io.quorate.benchmark.results.Results;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each library for a moment, through the script. */
class SmokeTest {
  private static final String ARGUMENTS = "open clients counts hedged-reads structures"
      + " --only Quorate,jgroups-raft,SOFAJRaft,ZooKeeper,client,hedged"
      + " --in-flight 16 --offered 200 --warm-up 0"
      + " --slice 0.1 --rounds 1 --repeats 0 --jvm-option=-XX:TieredStopAtLevel=1";

  @Test
  void measuresAndLeavesOnlyItsResults(@TempDir Path data, @TempDir Path out) throws Exception {
    List<String> command = new ArrayList<>(List.of("./run", "--dir=" + data, "--out=" + out));
    command.addAll(List.of(ARGUMENTS.split(" ", -1)));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("NO_BUILD", "1");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(output).isZero();
    assertThat(Results.parse(Files.readString(out.resolve("results.csv"))).samples())
        .hasSize(16)
        .allMatch(sample -> sample.get(Metric.RATE) > 0);
    assertThat(out.resolve("open.svg")).exists();
    assertThat(out.resolve("clients.svg")).exists();
    assertThat(data).isEmptyDirectory();
  }
}
