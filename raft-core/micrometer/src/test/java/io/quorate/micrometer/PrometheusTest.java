// SPDX-License-Identifier: Apache-2.0
package io.quorate.micrometer;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Steady;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Tests the alerting rules and the dashboard with Prometheus itself. .ci/run installs it. */
@Tag("slow")
@Timeout(120)
@EnabledIfSystemProperty(named = Prometheus.PROGRAMS, matches = ".*")
class PrometheusTest {
  private static final Path DOCS = Path.of("..", "..", "docs", "operate");
  private static final Path RULES = DOCS.resolve("prometheus-alerts.yml");
  private static final String HEALTHY = "healthy";

  private static final RaftConfig SHORT_TIMEOUTS = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(500))
      .maxApplyStall(Duration.ofSeconds(1))
      .build();

  /** The faults by the alerts that name them. */
  private static final Map<String, Consumer<ScrapedCluster>> FAULTS = Map.of(
      "QuorateStateDiffers", cluster -> cluster.machine.factor = 666,
      "QuorateStateMachine", cluster -> cluster.machine.gate = new CompletableFuture<>(),
      "QuorateSnapshotFailed", cluster -> cluster.machine.failsSnapshots = true,
      "QuorateDiskFull", cluster -> cluster.disk.setFull(true),
      "QuorateDiskLow", cluster -> cluster.disk.setMissingBytes(1 << 20),
      "QuorateStopped", cluster -> cluster.disk.failWritesWith(new IOException("broken")),
      "QuorateNoLeader", cluster -> cluster.nodes.subList(1, 3).forEach(RaftNode::close));

  /** The clusters by their jobs. All have the servers n1, n2 and n3. */
  private final Map<String, ScrapedCluster> clusters = new TreeMap<>();

  @AfterEach
  void close() {
    clusters.values().parallelStream().forEach(ScrapedCluster::close);
  }

  @Test
  @DisplayName("promtool confirms that each fault fires its alert, and a rolling restart none")
  void rules() throws IOException, InterruptedException {
    ProcessBuilder promtool = new ProcessBuilder(
        Prometheus.program("promtool"),
        "test",
        "rules",
        "src/test/resources/alerts-test.yml",
        "src/test/resources/outage-test.yml");
    ChildProcess.run(promtool, ChildProcess.NO_LIMIT);
  }

  @Test
  @DisplayName("real faults raise their alerts, and all series of rules and dashboard exist")
  void scrapes(@TempDir Path directory) throws IOException, InterruptedException {
    ScrapedCluster healthy = start(HEALTHY, Steady.CONFIG);
    Steady.elect(healthy.nodes);
    for (String alert : FAULTS.keySet()) {
      start(alert, SHORT_TIMEOUTS);
    }
    ScrapedCluster oneDown = start("one-down", SHORT_TIMEOUTS);
    Map<String, List<String>> jobs = new TreeMap<>();
    clusters.forEach((job, cluster) -> jobs.put(job, cluster.targets()));

    try (Prometheus prometheus = Prometheus.start(directory, RULES, jobs)) {
      for (ScrapedCluster cluster : clusters.values()) {
        Await.until(
            cluster.nodes,
            () -> cluster.nodes.stream().allMatch(node -> node.health().ready()));
      }
      FAULTS.forEach((alert, fault) -> fault.accept(requireNonNull(clusters.get(alert))));
      oneDown.nodes.get(2).close();

      List<String> queries = new ArrayList<>(seriesOfRules());
      queries.addAll(queriesOfDashboard());
      // An alert is pending from its first evaluation. The test of the rules covers the wait.
      FAULTS
          .keySet()
          .forEach(alert -> queries.add("ALERTS{job='" + alert + "', alertname='" + alert + "'}"));
      queries.add("raft_findings_age_seconds{job='one-down', kind='no-answer'} > 0");
      queries.add("raft_live{job='QuorateStopped', node='n3'} == 0");
      queries.add("sum(raft_ready{job='healthy'}) == 3");
      awaitAll(prometheus, queries);

      assertThat(prometheus.has("ALERTS{job='healthy', alertstate='firing'}")).isFalse();
      assertThat(prometheus.has("raft_findings{job='QuorateStopped', kind='state-differs'} > 0"))
          .isFalse();
    }
  }

  private ScrapedCluster start(String job, RaftConfig config) throws IOException {
    ScrapedCluster cluster = new ScrapedCluster(config);
    clusters.put(job, cluster);
    return cluster;
  }

  /** Keeps the clusters busy until each query has had a result. */
  private void awaitAll(Prometheus prometheus, List<String> open) {
    Await.until(() -> open, () -> {
      clusters.values().forEach(ScrapedCluster::work);
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
      while (!open.isEmpty() && prometheus.has(open.get(0))) {
        open.remove(0);
      }
      return open.isEmpty();
    });
  }

  private static List<String> seriesOfRules() throws IOException {
    List<String> series = Pattern.compile("\\braft_[a-z_]+(\\{[^}]*})?")
        .matcher(Files.readString(RULES))
        .results()
        .map(MatchResult::group)
        .toList();
    assertThat(series).hasSizeGreaterThan(20);
    return series;
  }

  private static List<String> queriesOfDashboard() throws IOException {
    List<String> queries = Pattern.compile("\"expr\": \"(.*)\",")
        .matcher(Files.readString(DOCS.resolve("grafana-dashboard.json")))
        .results()
        .map(match -> match.group(1).replace("\\\"", "'"))
        .toList();
    assertThat(queries).hasSizeGreaterThan(15).allMatch(query -> query.contains("job='$job'"));
    return queries.stream()
        .map(query -> query
            .replace("$job", "QuorateDiskLow")
            .replace("$node", ".*")
            .replace("$__rate_interval", "1m"))
        .toList();
  }
}
