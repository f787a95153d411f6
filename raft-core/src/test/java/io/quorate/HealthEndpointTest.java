// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HealthEndpointTest {
  private volatile Health health = new Health(true, true, "", List.of());
  private HealthEndpoint endpoint;

  @BeforeEach
  void start() throws IOException {
    endpoint = HealthEndpoint.start(() -> health, 0);
  }

  @AfterEach
  void stop() {
    endpoint.close();
  }

  /** Returns the status code and the text of the answer. */
  private String get(String path) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + endpoint.address().getPort() + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    int status = connection.getResponseCode();
    try (InputStream body =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      return status + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }

  @Test
  @DisplayName("answers the probes of Kubernetes, and names the findings")
  void probes() throws IOException {
    assertThat(get("/live")).isEqualTo("200 live, ready, no findings");
    assertThat(get("/ready")).startsWith("200 ");
    Finding finding =
        new Finding("disk-full", NodeId.of("n1"), "The \"disk\" is full.", "Free it.");
    health = new Health(true, false, "n1 waits for a leader", List.of(finding));
    assertThat(get("/live")).startsWith("200 ");
    assertThat(get("/ready"))
        .isEqualTo("503 live, not ready: n1 waits for a leader\nThe \"disk\" is full. Free it.");
    health = new Health(false, false, "n1 has stopped", List.of(finding));
    assertThat(get("/live")).startsWith("503 not live");
    assertThat(get("/status"))
        .isEqualTo("200 {\"live\":false,\"ready\":false,\"waitsFor\":\"n1 has stopped\","
            + "\"findings\":[{\"kind\":\"disk-full\",\"server\":\"n1\","
            + "\"problem\":\"The \\\"disk\\\" is full.\",\"advice\":\"Free it.\"}]}");
    assertThat(get("/other")).startsWith("404 ");
  }

  @Test
  @DisplayName("says what to do if the port is in use")
  void portInUse() {
    int port = endpoint.address().getPort();
    assertThatThrownBy(() -> HealthEndpoint.start(() -> health, port))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(port + "")
        .hasMessageContaining("choose another port");
  }

  @Test
  @DisplayName("answers although hundreds of callers send only half a request")
  void slowCallers() throws IOException {
    List<Socket> callers = new ArrayList<>();
    try {
      for (int i = 0; i < 300; i++) {
        callers.add(call("GET /live HTTP/1.1\r\n"));
        if (i % 50 == 0) {
          assertThat(get("/live")).startsWith("200 ");
        }
      }
      assertThat(get("/live")).startsWith("200 ");
    } finally {
      for (Socket caller : callers) {
        caller.close();
      }
    }
  }

  @Test
  @Timeout(60)
  @DisplayName("a probe takes the place of an older caller also while all threads are busy")
  void busyThreads() throws Exception {
    int places = 16;
    CountDownLatch busy = new CountDownLatch(places);
    CompletableFuture<Health> released = new CompletableFuture<>();
    endpoint.close();
    endpoint = HealthEndpoint.start(
        () -> {
          busy.countDown();
          return released.join();
        },
        0);
    String probe = "GET /live HTTP/1.1\r\n\r\n";
    List<Socket> callers = new ArrayList<>();
    try {
      for (int i = 0; i < places; i++) {
        callers.add(call(probe));
      }
      busy.await();
      for (int i = 0; i < places; i++) {
        callers.add(call(""));
      }
      Socket last = call(probe);
      callers.add(last);
      assertThat(callers.get(places).getInputStream().read())
          .as("the oldest silent caller has lost its place")
          .isEqualTo(-1);

      released.complete(health);
      assertThat(last.getInputStream()).asString(StandardCharsets.UTF_8).startsWith("HTTP/1.1 200");
    } finally {
      released.complete(health);
      for (Socket caller : callers) {
        caller.close();
      }
    }
  }

  private Socket call(String request) throws IOException {
    Socket caller =
        new Socket(endpoint.address().getAddress(), endpoint.address().getPort());
    caller.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    return caller;
  }
}
