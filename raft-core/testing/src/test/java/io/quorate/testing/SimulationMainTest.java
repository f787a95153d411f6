// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.simulation.plan.PlanGenerator;
import io.quorate.testing.simulation.run.Tally;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Output and exit codes of {@link SimulationMain}. */
@Tag("slow")
final class SimulationMainTest {
  @TempDir
  private Path folder;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

  @Test
  @DisplayName("a simulation without failures prints one line, and the exit code is 0")
  void line() {
    assertThat(run("--seeds", "1..3")).isZero();
    assertThat(lines())
        .singleElement()
        .asString()
        .matches("3 seeds, [\\d,]+ inputs, 0\\.\\d virtual hours, \\d+\\.\\d s: nothing found");
    assertThat(errors()).isEmpty();
  }

  @Test
  @DisplayName("--table prints how often each fault and operation happened")
  @Tag("thorough")
  void table() {
    assertThat(run("--seeds", "1..3", "--table")).isZero();
    assertThat(lines())
        .anyMatch(line -> line.matches("seeds +3"))
        .anyMatch(line -> line.matches("failed +0"))
        .anyMatch(line -> line.matches("fault crash +[1-9][0-9,]*"))
        .anyMatch(line -> line.matches("operation propose +[1-9][0-9,]*"));
  }

  @Test
  @DisplayName("--json prints one object")
  void json() {
    assertThat(run("--json", "--seeds", "1..3", "--nodes", "3")).isZero();
    assertThat(lines())
        .singleElement()
        .asString()
        .matches("\\{\"seeds\":3,\"failed\":0,\"events\":\\d+,\"seconds\":\\d+\\.\\d+,.*\\}")
        .contains("\"faults\":{\"bridge\":", "\"operations\":{\"campaign\":", "\"outcomes\":{");
  }

  @Test
  @DisplayName("the JSON object lists the failures")
  void jsonOfFailures() {
    SimulationSummary.Failed failed =
        new SimulationSummary.Failed(7, "I5", 1_500_000, "n1 \"a\"\nn2 \\", "seed-7.plan");
    assertThat(new SimulationSummary(new Tally(), List.of(failed), 1).json())
        .contains("\"failed\":1")
        .endsWith("\"failures\":[{\"seed\":7,\"property\":\"I5\",\"virtualMillis\":1.500,"
            + "\"what\":\"n1 \\u0022a\\u0022\\u000an2 \\u005c\",\"plan\":\"seed-7.plan\"}]}");
  }

  @Test
  @EnabledIf("io.quorate.testing.Campaigns#areThorough")
  @DisplayName("--trace prints the plan, the events and the hash of each run, always the same")
  void trace() {
    assertThat(run("--seeds", "1..3", "--trace")).isZero();
    List<String> first = lines();
    assertThat(hashes()).hasSize(3).doesNotHaveDuplicates();
    assertThat(first.stream()
            .filter(l -> l.startsWith("settings ") || l.startsWith("trace hash "))
            .map(line -> line.substring(0, 8)))
        .containsExactly("settings", "trace ha", "settings", "trace ha", "settings", "trace ha");

    out.reset();
    assertThat(run("--seeds", "1..3", "--trace")).isZero();
    // Compares a boolean, because the difference between two traces would fill the screen.
    assertThat(withoutSeconds(lines()).equals(withoutSeconds(first))).isTrue();
  }

  @Test
  @DisplayName("--hashes prints one line for each seed, with the hash that --trace prints")
  @Tag("thorough")
  void hashOfEachSeed() {
    assertThat(run("--seeds", "1..1", "--trace")).isZero();
    String hash = hashes().get(0).substring("trace hash ".length());

    out.reset();
    assertThat(run("--seeds", "1..2", "--hashes")).isZero();
    assertThat(lines()).hasSize(3).startsWith("seed 1 " + hash);
    assertThat(lines().get(1)).matches("seed 2 [0-9a-f]{16}").doesNotEndWith(hash);
  }

  @Test
  @DisplayName("with --json, the trace goes to standard error")
  @Tag("thorough")
  void traceAndJson() {
    assertThat(run("--seeds", "1..1", "--trace", "--json")).isZero();
    assertThat(lines()).singleElement().asString().startsWith("{\"seeds\":1,");
    assertThat(errors.toString(StandardCharsets.UTF_8)).contains("\ntrace hash ");
  }

  @Test
  @DisplayName("--plan repeats the run of the seed that the plan comes from")
  @Tag("thorough")
  void plan() throws IOException {
    Path file = folder.resolve("seed-2.plan");
    Files.writeString(file, "# kept\n" + PlanGenerator.generateWithLoad(2, 0));
    assertThat(run("--plan", file.toString(), "--trace")).isZero();
    assertThat(run("--seeds", "2..2", "--trace")).isZero();
    assertThat(hashes()).hasSize(2);
    assertThat(hashes().get(0)).isEqualTo(hashes().get(1));
  }

  @Test
  @DisplayName("a missing or wrong plan prints the reason and the usage, and the exit code is 2")
  void badPlans() throws IOException {
    assertThat(run("--plan", folder.resolve("none").toString())).isEqualTo(2);
    assertThat(errors()).startsWith("there is no file ").contains("usage: ");

    Path file = folder.resolve("bad.plan");
    Files.writeString(file, PlanGenerator.generate(2, 0) + "1.000ms fly\n");
    assertThat(run("--plan", file.toString())).isEqualTo(2);
    assertThat(errors()).startsWith("line ").contains("there is no action 'fly'", "usage: ");

    Files.write(file, new byte[] {(byte) 0xff, '\n'});
    assertThat(run("--plan", file.toString())).isEqualTo(2);
    assertThat(errors()).startsWith("the plan is not UTF-8");
    assertThat(run("--plan", folder.toString())).isEqualTo(2);
    assertThat(lines()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "--seeds",
        "--seeds 1",
        "--seeds 3..1",
        "--seeds -3..-1",
        "--seeds 1..x",
        "--seeds 1..9999999999999999999",
        "--seeds 1..2 --nodes",
        "--seeds 1..2 --nodes 0",
        "--seeds 1..2 --nodes 10",
        "--seeds 1..2 --nodes many",
        "--seeds 1..2 --plan file",
        "--plan",
        "--nodes 3",
        "--json",
        "--seeds 1..2 --fast",
        "--seeds 1..2 --table 3",
        "1..2",
      })
  @DisplayName("wrong arguments print the reason and the usage, and the exit code is 2")
  void badUsage(String arguments) {
    assertThat(run(arguments.isEmpty() ? new String[0] : arguments.split(" "))).isEqualTo(2);
    assertThat(lines()).isEmpty();
    assertThat(errors().lines()).hasSize(2).last().asString().startsWith("usage: ");
  }

  private static List<String> withoutSeconds(List<String> lines) {
    return lines.stream().filter(line -> !line.endsWith(" s: nothing found")).toList();
  }

  private List<String> hashes() {
    return lines().stream().filter(line -> line.startsWith("trace hash ")).toList();
  }

  private int run(String... arguments) {
    return SimulationMain.run(arguments, print(out), print(errors));
  }

  private static PrintStream print(ByteArrayOutputStream target) {
    return new PrintStream(target, true, StandardCharsets.UTF_8);
  }

  private List<String> lines() {
    return out.toString(StandardCharsets.UTF_8).lines().toList();
  }

  /** Returns the error output since the last call. */
  private String errors() {
    String text = errors.toString(StandardCharsets.UTF_8);
    errors.reset();
    return text;
  }
}
