// SPDX-License-Identifier: Apache-2.0
package io.quorate.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.testing.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the documents with the metrics that Prometheus really gets. */
class DocumentsTest {
  private static final Path DOCS = Path.of("..", "..", "docs");
  private static final Pattern METRIC = Pattern.compile("\\braft_[a-z_]+");
  private static final Pattern METER_ROW =
      Pattern.compile("(?m)^\\| `(raft\\.[a-z.]+)` \\| (\\w+) \\|");

  private static String page() throws IOException, InterruptedException {
    try (TestCluster<Long, Long, StateMachine<Long, Long>> cluster =
        TestCluster.start(1, 42, () -> Entry::command, Codec.int64())) {
      HttpServer server = MetricsPage.start(
          cluster.node(cluster.leader()),
          new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      try {
        URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/metrics");
        HttpResponse<String> response = HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.headers().firstValue("Content-Type"))
            .as("the header that Prometheus 3 demands")
            .hasValue("text/plain; version=0.0.4; charset=utf-8");
        return response.body();
      } finally {
        server.stop(0);
      }
    }
  }

  private static Set<String> metricsIn(String text) {
    Set<String> names = new TreeSet<>();
    METRIC.matcher(text).results().forEach(match -> names.add(match.group()));
    return names;
  }

  @ParameterizedTest
  @ValueSource(strings = {"operate/grafana-dashboard.json", "operate/prometheus-alerts.yml"})
  @DisplayName("every metric in the documents exists")
  void metrics(String document) throws IOException, InterruptedException {
    Set<String> shown = metricsIn(Files.readString(DOCS.resolve(document)));
    assertThat(shown).hasSizeGreaterThanOrEqualTo(5);
    assertThat(metricsIn(page())).containsAll(shown);
  }

  @Test
  @DisplayName("the page about monitoring has a row for every meter, and for no other")
  void meters() throws IOException {
    Set<String> rows = new TreeSet<>();
    METER_ROW
        .matcher(Files.readString(DOCS.resolve("operate/monitoring.md")))
        .results()
        .forEach(row -> rows.add(row.group(1) + " " + row.group(2)));

    Set<String> meters = new TreeSet<>();
    try (TestCluster<Long, Long, StateMachine<Long, Long>> cluster =
        TestCluster.start(1, 42, () -> Entry::command, Codec.int64())) {
      SimpleMeterRegistry registry = new SimpleMeterRegistry();
      new RaftMeters(cluster.node(cluster.leader())).bindTo(registry);
      registry.forEachMeter(meter -> meters.add(
          meter.getId().getName() + " " + meter.getId().getType().name().toLowerCase(Locale.ROOT)));
    }
    assertThat(rows).isNotEmpty().containsExactlyElementsOf(meters);
  }

  @Test
  @DisplayName("each kind of finding in the manual has a gauge and an alert")
  void findings() throws IOException {
    String page = Files.readString(DOCS.resolve("operate/troubleshooting.md"));
    String section =
        page.substring(page.indexOf("## Findings"), page.indexOf("## Findings of the CLI"));
    Set<String> kinds = new TreeSet<>(Set.of("other"));
    Pattern.compile("(?m)^### `([a-z-]+)`")
        .matcher(section)
        .results()
        .forEach(match -> kinds.add(match.group(1)));

    assertThat(HealthReading.KINDS).containsExactlyInAnyOrderElementsOf(kinds);
    String rules = Files.readString(DOCS.resolve("operate/prometheus-alerts.yml"));
    assertThat(kinds).allMatch(kind -> rules.contains("{kind=\"" + kind + "\"} > "));
  }

  @Test
  @DisplayName("the page about monitoring shows a program that this test has run")
  void program() throws IOException {
    String source =
        Files.readString(Path.of("src/test/java/io/quorate/micrometer/MetricsPage.java"));
    String code = source.substring(source.indexOf("/** Shows"));
    assertThat(Files.readString(DOCS.resolve("operate/monitoring.md"))).contains(code);
  }
}
