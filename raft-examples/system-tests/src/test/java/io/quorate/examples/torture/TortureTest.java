// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.proxy.TcpProxy;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests real servers under faults for ten seconds, or for a minute with
 * {@code -Dquorate.thorough=true}. Set {@code -Dtorture} to other {@linkplain Campaign.Options
 * options} for a longer campaign.
 */
class TortureTest {
  private static final Path DIRECTORY =
      Path.of(System.getProperty("basedir", "."), "target", "torture");

  @Test
  @Tag("slow")
  @DisplayName("servers stay linearizable and recover while processes, links and disks have faults")
  void survives() throws IOException, InterruptedException {
    String minutes = Boolean.getBoolean("quorate.thorough") ? "1" : "0.17";
    String options = System.getProperty("torture", "--minutes " + minutes);

    assertThat(Campaign.run(List.of(options.split(" ", -1)), DIRECTORY, System.out))
        .isEmpty();
  }

  @Test
  @Timeout(value = 3, unit = TimeUnit.MINUTES)
  @DisplayName("the linearizability checker detects a local read on a server that is cut off")
  void findsLocalReads(@TempDir Path directory) throws IOException, InterruptedException {
    Report report = new Report(new PrintStream(OutputStream.nullOutputStream()));
    Settings settings = new Settings(2_000, 400, false, false);
    Histories histories = new Histories(directory);
    Key key = new Key("register", Key.Kind.REGISTER);
    try (Cluster cluster = new Cluster(directory, settings, report)) {
      // The third founder never hears of the write, so its state is old whatever the timing is.
      cluster.server("n3").links().forEach(link -> link.set(TcpProxy.State.CUT));
      for (Server founder : cluster.members()) {
        founder.start();
      }
      Client.Shared shared = new Client.Shared(
          cluster, settings, Key.Pool.ofStore(), histories, true, new CountDownLatch(1), report);
      Client writer = new Client(0, shared, cluster.server("n1"));
      Client reader = new Client(1, shared, cluster.server("n3"));

      awaitSuccess(() -> writer.write(key, "write", "write"));
      awaitSuccess(() -> reader.read(key));
    }
    histories.check(report);

    assertThat(report.problems()).anyMatch(problem -> problem.contains("not linearizable"));
  }

  @Test
  @Tag("thorough")
  @Timeout(value = 3, unit = TimeUnit.MINUTES)
  @DisplayName("each forced heuristic takes effect under a light load")
  void forcesHeuristics(@TempDir Path directory) throws IOException, InterruptedException {
    Report report = new Report(new PrintStream(OutputStream.nullOutputStream()));
    try (Cluster cluster =
        new Cluster(directory, new Settings(2_000, 1_500, false, false, true), report)) {
      for (Server founder : cluster.members()) {
        founder.start();
      }
      for (int round = 0; round < 100 && report.forcedHeuristics().size() < 3; round++) {
        cluster.awaitLeader(Group.STORE).ifPresent(leader -> {
          for (int i = 0; i < 20; i++) {
            cluster.server(leader.server()).ask("write key 1").join();
          }
        });
      }
    }
    assertThat(report.forcedHeuristics())
        .containsExactly("commit coalescing", "lingering", "thrifty replication");
  }

  /** Repeats a request until the servers have started and one of them answers it. */
  private static void awaitSuccess(Supplier<Outcome> request) throws InterruptedException {
    while (request.get() != Outcome.OK) {
      Thread.sleep(50);
    }
  }
}
