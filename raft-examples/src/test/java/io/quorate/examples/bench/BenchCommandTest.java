// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Tag("slow")
class BenchCommandTest {
  @TempDir
  private Path directory;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "load --nodes 0               | --nodes must be from 1 to 9, not 0",
        "load --outstanding 0         | --outstanding must be from 1 to 1000000, not 0",
        "load --size 7                | --size must be from 8 to 8388608, not 7",
        "load --size ten              | 'ten' is not an int",
        "load --seconds 0             | --seconds must be from 1 to 3600, not 0",
        "load --warmup -1             | --warmup must be from 0 to 3600, not -1",
        "load --storage paper         | Invalid value for option '--storage'",
        "load --dir /nowhere/at/all   | --dir /nowhere/at/all is not a directory",
        "load --outstanding 9 --size 8388608 | needs 75498624 bytes, but a server accepts at most 67108864",
        "load --processes --tls x     | --tls cannot be combined with --processes",
        "load --fsync                 | Unknown option: '--fsync'",
        "failover --rounds 0     | --rounds must be from 1 to 1000, not 0",
        "catch-up --dir /nowhere | --dir /nowhere is not a directory",
      })
  @DisplayName("explains a wrong option and exits with 2")
  void refusesWrongOptions(String options, String reason) {
    assertThat(run(options)).isEqualTo(2);

    assertThat(err.toString()).contains(reason);
    assertThat(out.toString()).isEmpty();
  }

  @Test
  @DisplayName("measures a cluster in memory and deletes its data")
  void measuresInMemory() {
    assertThat(run("load --storage memory --seconds 1 --warmup 0 --json --outstanding 16 --dir "
            + directory))
        .isZero();

    assertThat(out.toString().lines())
        .singleElement()
        .asString()
        .startsWith("{\"nodes\":3,\"processes\":false,\"storage\":\"memory\",\"fsync\":false,")
        .contains(
            "\"requests\":\"write\",\"outstanding\":16", "\"size\":16", "\"barriersPerOp\":0.0")
        .doesNotContain("\"ops\":0,")
        .endsWith("\"failed\":0}");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  @DisplayName("measures a watch alone and beside others")
  void measuresWatches() {
    assertThat(run("watches --rounds 1 --watches 100 --changes 10")).isZero();

    assertThat(out.toString()).contains("alone: median", "beside 100 watches: median", "ratio");
  }

  @Test
  @DisplayName("measures servers in separate processes and prints a table")
  @Tag("thorough")
  void measuresProcesses() {
    assertThat(run("load --processes --seconds 1 --warmup 0 --size 100 --dir " + directory))
        .isZero();

    assertThat(out.toString())
        .contains("3 processes", "files, synced", "256 outstanding, 100 B each, 1 s", "ops/s")
        .doesNotContain("FAILED");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  @DisplayName("prints a table for several loads")
  @Tag("thorough")
  void printsTable() {
    assertThat(
            run("load --requests read,lease-read --outstanding 1,16 --seconds 1 --warmup 0 --dir "
                + directory))
        .isZero();

    assertThat(out.toString().lines())
        .hasSize(6)
        .allMatch(line -> line.startsWith("|") && line.endsWith("|"))
        .anyMatch(line -> line.startsWith("| lease-read |          16 |    16 |"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "failover --rounds 2                            | in 2 rounds",
        "catch-up --commands 1000                       | restart with 1,000 commands",
        "groups --groups 10 --busy 5 --seconds 1        | server died: new leaders",
      })
  @DisplayName("runs the other benchmarks and deletes their data")
  @Tag("thorough")
  void runsOthers(String command, String result) {
    assertThat(run(command + " --dir " + directory)).isZero();

    assertThat(out.toString()).contains(result);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  @DisplayName("sends a whole snapshot through the proxy, which cuts it as often as planned")
  @Tag("thorough")
  void sendsSnapshot() {
    assertThat(run("snapshot --mebibytes 8 --cuts 3 --quiet 1 --dir " + directory))
        .isZero();

    assertThat(out.toString())
        .contains("cut the connection 3 times", "restored and verified the state")
        .containsPattern("which is [0-9,]+ more");
    assertThat(directory).isEmptyDirectory();
  }

  private int run(String options) {
    CommandLine command = new CommandLine(new BenchCommand());
    command.setOut(new PrintWriter(out, true));
    command.setErr(new PrintWriter(err, true));
    return command.execute(options.split(" ", -1));
  }
}
