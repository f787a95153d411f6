// SPDX-License-Identifier: Apache-2.0
package io.quorate.micrometer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A process of Prometheus on the loopback interface. */
final class Prometheus implements AutoCloseable {
  /** The system property with the directory of the programs prometheus and promtool. */
  static final String PROGRAMS = "quorate.prometheus";

  private final HttpClient client = HttpClient.newHttpClient();
  private final ChildProcess process;
  private final String address;

  private Prometheus(ChildProcess process, String address) {
    this.process = process;
    this.address = address;
  }

  /** Starts Prometheus with these rules, and the addresses of the targets of each job. */
  static Prometheus start(Path directory, Path rules, Map<String, List<String>> jobs)
      throws IOException {
    StringBuilder config = new StringBuilder()
        .append("global: {scrape_interval: 1s, evaluation_interval: 1s}\n")
        .append("rule_files: ['" + rules.toRealPath() + "']\nscrape_configs:\n");
    jobs.forEach((job, targets) -> config.append("  - job_name: " + job
        + "\n    static_configs: [{targets: ['" + String.join("', '", targets) + "']}]\n"));
    while (true) {
      // Prometheus 2 does not tell which port it has got for port 0.
      String address = freeAddress();
      ProcessBuilder command = new ProcessBuilder(
          program("prometheus"),
          "--config.file=" + Files.writeString(directory.resolve("prometheus.yml"), config),
          "--storage.tsdb.path=" + directory.resolve("data"),
          "--web.listen-address=" + address);
      ChildProcess process =
          ChildProcess.start(command, Files.createTempFile(directory, "", ".log"));
      try {
        Await.until(() -> !process.isAlive() || process.output().contains("Server is ready"));
      } catch (Throwable e) {
        process.close();
        throw e;
      }
      if (process.isAlive()) {
        return new Prometheus(process, address);
      }
      assertThat(process.output()).contains("address already in use");
    }
  }

  private static String freeAddress() throws IOException {
    try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return "127.0.0.1:" + probe.getLocalPort();
    }
  }

  static String program(String name) {
    return Path.of(System.getProperty(PROGRAMS), name).toString();
  }

  /** Returns whether a query has a result. */
  boolean has(String query) throws IOException, InterruptedException {
    URI uri =
        URI.create("http://" + address + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
    String answer = client
        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .body();
    assertThat(answer).as(query).contains("\"status\":\"success\"");
    return !answer.contains("\"result\":[]");
  }

  @Override
  public void close() {
    process.close();
  }
}
