// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs servers with real files, sockets and TLS. */
@Timeout(120)
@Tag("slow")
class SeatServerTest {
  private final List<SeatServer> servers = new ArrayList<>();
  private final List<Client> clients = new ArrayList<>();
  private final List<Client> probes = new ArrayList<>();

  @TempDir
  private Path directory;

  /** Starts a cluster whose reservations last for this time, and waits until it is ready. */
  private void start(int size, Duration time) throws Exception {
    Certificates certificates = new Certificates();
    Map<String, String> addresses = new TreeMap<>();
    for (int i = 1; i <= size; i++) {
      addresses.put("n" + i, LoopbackPorts.reserveAddress());
    }
    String seeds = addresses.entrySet().stream().map(Object::toString).collect(joining(","));
    for (String id : addresses.keySet()) {
      Path own = directory.resolve(id);
      certificates.issue(id, own.resolve("tls"));
      Client client = new Client(LoopbackPorts.reserve());
      Client probe = new Client(LoopbackPorts.reserve());
      clients.add(client);
      probes.add(probe);
      servers.add(SeatServer.start(Options.parse(
          "--id=" + id,
          "--seeds=" + seeds,
          "--listen=" + addresses.get(id),
          "--http=" + client.port(),
          "--health=" + probe.port(),
          "--data=" + own.resolve("data"),
          "--tls=" + own.resolve("tls"),
          "--time=" + time)));
    }
    for (Client probe : probes) {
      probe.await("/ready");
    }
  }

  /** Each server waits a second for its HTTP clients, so all of them close at once. */
  @AfterEach
  void stop() throws InterruptedException {
    List<Thread> closing =
        servers.stream().map(server -> new Thread(server::close)).toList();
    closing.forEach(Thread::start);
    for (Thread thread : closing) {
      thread.join();
    }
  }

  @Test
  void everyServerAnswersEveryRequest() throws Exception {
    start(3, Duration.ofHours(1));
    for (int i = 0; i < 3; i++) {
      Client first = clients.get(i);
      Client second = clients.get((i + 1) % 3);
      String seat = "/seats/A" + i;
      assertThat(first.status("PUT " + seat, "ann")).isEqualTo(200);
      assertThat(second.status("PUT " + seat, "bob")).isEqualTo(409);
      assertThat(second.get("/seats")).contains("A" + i).contains("ann");
      assertThat(second.status("DELETE " + seat, "ann")).isEqualTo(200);
      assertThat(first.status("PUT /prices/A", "120" + i)).isEqualTo(200);
      assertThat(second.get("/prices")).isEqualTo("A=120" + i + "\n");
      requireRefusals(first);
    }
    for (Client probe : probes) {
      assertThat(probe.status("GET /live", "")).isEqualTo(200);
      // A pause of the machine causes findings, which pass.
      var _ = Await.value(() -> probe.get("/status"), status -> status.contains("\"findings\":[]"));
    }
  }

  private static void requireRefusals(Client client) throws Exception {
    assertThat(client.status("PUT /seats/1", "ann")).isEqualTo(400);
    assertThat(client.status("PUT /seats/A1", "")).isEqualTo(400);
    assertThat(client.status("PUT /seats/A1%20PT1H%20bob", "ann")).isEqualTo(400);
    assertThat(client.status("PUT /prices/A", "free")).isEqualTo(400);
    assertThat(client.status("GET /", "")).isEqualTo(404);
  }

  @Test
  void theLeaderRemovesExpiredReservations() throws Exception {
    start(1, Duration.ofMillis(1));
    assertThat(clients.get(0).status("PUT /seats/A1", "ann")).isEqualTo(200);
    var _ = Await.value(() -> clients.get(0).get("/seats"), String::isBlank);
  }
}
