// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A pod of the StatefulSet: a process with the command line of the manifest. It gets another IP
 * address at each start, and its name stays the same.
 */
final class Pod implements AutoCloseable {
  private static final Path MANIFEST = Path.of("src/main/kubernetes/seats.yaml");
  private static final Pattern ARGUMENT = Pattern.compile(" - (--.*)");
  private static final Pattern GRACE = Pattern.compile("terminationGracePeriodSeconds: (\\d+)");

  final String name;
  final Client client;
  private final Client probe;
  private final Path directory;
  private final Dns dns;
  private @Nullable ChildProcess process;

  Pod(String name, int httpPort, int healthPort, Path parent, Dns dns) {
    this.name = name;
    this.client = new Client(httpPort);
    this.probe = new Client(healthPort);
    this.directory = parent.resolve(name);
    this.dns = dns;
  }

  /** Directory of the certificates. */
  Path tls() {
    return directory.resolve("tls");
  }

  /** Directory that belongs to the volume claim. */
  Path volume() {
    return directory.resolve("data");
  }

  void start() throws IOException {
    String address = dns.newAddress(name + ".seats.shop.svc.cluster.local");
    List<String> command = new ArrayList<>(List.of(SeatServer.class.getName()));
    ARGUMENT
        .matcher(Files.readString(MANIFEST))
        .results()
        .forEach(argument -> command.add(argument
            .group(1)
            .replace("$(POD)", name)
            .replace("$(NAMESPACE)", "shop")
            .replace("0.0.0.0", address)
            .replace("8080", Integer.toString(client.port()))
            .replace("8081", Integer.toString(probe.port()))
            .replace("/data", volume().toString())
            .replace("/tls", tls().toString())));
    Jvm jvm = Jvm.quick("-Xmx128m", "-Djdk.net.hosts.file=" + dns.file());
    process = ChildProcess.start(jvm.running(command), directory.resolve("log"));
  }

  /** Waits until the readiness probe succeeds. */
  void awaitReady() throws InterruptedException {
    while (!isReady()) {
      assertThat(process).as(name).matches(ChildProcess::isAlive);
      Thread.sleep(100);
    }
  }

  private boolean isReady() throws InterruptedException {
    try {
      return probe.status("GET /ready", "") == 200;
    } catch (IOException _) {
      return false; // The server does not listen yet.
    }
  }

  /** Ends the process as Kubernetes does, which would kill it after the grace period. */
  void delete() throws IOException, InterruptedException {
    var grace = GRACE.matcher(Files.readString(MANIFEST)).results().findFirst().orElseThrow();
    if (process != null) {
      process.terminate();
      process.awaitExit(Duration.ofSeconds(Long.parseLong(grace.group(1))));
    }
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
