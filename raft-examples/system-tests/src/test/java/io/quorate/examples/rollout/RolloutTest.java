// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.torture.Report;
import io.quorate.examples.torture.ServerProcess;
import io.quorate.fixtures.Await;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade of three processes to a release with another rounding. n3 is on disk. */
@Tag("thorough")
@Timeout(180)
class RolloutTest {
  private static final List<String> NAMES = List.of("n1", "n2", "n3");
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @TempDir
  Path home;

  private final String seeds = NAMES.stream()
      .map(name -> name + "=" + LoopbackPorts.reserveAddress())
      .collect(Collectors.joining(","));
  private final Map<String, ServerProcess> processes = new TreeMap<>();

  @AfterEach
  void kill() throws InterruptedException {
    for (ServerProcess process : processes.values()) {
      process.kill();
    }
  }

  @Test
  @DisplayName("it stops at the first server, and no acknowledged value changes")
  void stopsAtTheFirstServer() throws Exception {
    for (String name : NAMES) {
      start(name, 1);
    }
    assertThat(ask("n1", "deposit 100")).isEqualTo("102");
    for (String name : NAMES) {
      assertThat(ask(name, "balance")).isEqualTo("102");
    }
    assertThat(awaitVerdict("n2")).isEqualTo("ready");

    stop("n2");
    start("n2", 2);
    assertThat(awaitVerdict("n2")).contains("has stopped", "applies the entries", "differently");
    assertThat(ask("n2", "balance")).contains("NodeStoppedException");
    rollBack("102");
    Await.value(
        () -> Files.readString(home.resolve("n2.log")),
        log -> log.matches("(?s).*checked [1-9]\\d* of.*"));

    assertThat(ask("n2", "snapshot")).doesNotContain("Exception");
    upgradeWithNothingToReplay("n2", "204");
    rollBack("204");

    upgradeWithNothingToReplay("n3", "306");
    assertThat(ask("n2", "balance")).isEqualTo("306");
  }

  private void upgradeWithNothingToReplay(String name, String balance) throws Exception {
    stop(name);
    assertThat(ask("n1", "deposit 100")).isEqualTo(balance);
    start(name, 2);
    assertThat(awaitVerdict(name)).contains("differs from that of other servers");
  }

  private void rollBack(String balance) throws Exception {
    stop("n2");
    start("n2", 1);
    assertThat(awaitVerdict("n2")).isEqualTo("ready");
    for (String name : NAMES) {
      assertThat(ask(name, "balance")).as(name).isEqualTo(balance);
    }
  }

  /** Asks like a readiness probe, until the server is ready or never will be. */
  private String awaitVerdict(String name) {
    return Await.value(
        () -> ask(name, "health"),
        health -> health.matches("ready|.*(has stopped|differs from).*"));
  }

  private String ask(String name, String request) {
    return processes.get(name).ask(request).join();
  }

  private void stop(String name) throws InterruptedException {
    processes.get(name).stop();
  }

  private void start(String name, int release) throws IOException {
    processes.put(
        name,
        new ServerProcess(
            new ServerProcess.Program(InterestServer.class, LIMIT, LIMIT),
            name,
            List.of(
                name, home.resolve(name).toString(), seeds, "" + release, "" + name.equals("n3")),
            home.resolve(name + ".log"),
            port -> {},
            new Report(System.out)));
  }
}
