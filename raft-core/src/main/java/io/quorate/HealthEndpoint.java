// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;

import io.quorate.http.EndpointConnections;
import io.quorate.model.Finding;
import io.quorate.text.Failures;
import io.quorate.text.Printable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP endpoint for the liveness and readiness probes of Kubernetes, and for operators:
 *
 * <pre>{@code
 * HealthEndpoint endpoint = HealthEndpoint.start(node::health, 8081);
 * }</pre>
 *
 * <ul>
 *   <li>{@code /live} has the status 200 if the server is {@linkplain Health#live live}, and 503 if
 *       a restart may help.
 *   <li>{@code /ready} has the status 200 if the server is {@linkplain Health#ready ready}, and 503
 *       otherwise.
 *   <li>{@code /status} has the status 200 and returns the same as JSON.
 * </ul>
 *
 * The first two return the findings as text. Nobody can change anything here. The endpoint has few
 * connections and threads. If there are too many callers, it disconnects the slowest ones.
 */
public final class HealthEndpoint implements AutoCloseable {
  private final EndpointConnections connections;

  private HealthEndpoint(EndpointConnections connections) {
    this.connections = connections;
  }

  /**
   * Starts an endpoint that only programs on the same machine can reach.
   *
   * @param health returns the present health, for example {@code node::health}
   * @param port port for the endpoint, or 0 for any free one
   * @throws IOException if the port is in use
   */
  public static HealthEndpoint start(Supplier<Health> health, int port) throws IOException {
    return start(health, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  /**
   * Starts an endpoint at this address. The probes of Kubernetes come from outside, so a pod needs
   * {@code new InetSocketAddress(8081)}. Everybody who reaches the address can read the findings.
   *
   * @throws IOException if the address is in use or does not belong to this machine
   */
  public static HealthEndpoint start(Supplier<Health> health, InetSocketAddress address)
      throws IOException {
    return listen(health, address, null);
  }

  /**
   * Starts an endpoint that also serves {@code /metrics}.
   *
   * @param metrics returns the metrics in the text format 0.0.4 of Prometheus, for example
   *     {@code registry::scrape}. Several threads may call it at the same time.
   * @throws IOException if the address is in use or does not belong to this machine
   */
  public static HealthEndpoint start(
      Supplier<Health> health, InetSocketAddress address, Supplier<String> metrics)
      throws IOException {
    return listen(health, address, requireNonNull(metrics, "metrics"));
  }

  private static HealthEndpoint listen(
      Supplier<Health> health, InetSocketAddress address, @Nullable Supplier<String> metrics)
      throws IOException {
    requireNonNull(health, "health");
    try {
      return new HealthEndpoint(
          new EndpointConnections(address, request -> answer(request, health, metrics)));
    } catch (BindException e) {
      throw new IOException(
          "the health endpoint cannot listen on " + address + " (" + e.getMessage()
              + "): choose another port, or stop the program that uses this one",
          e);
    }
  }

  /** Returns the address at which the endpoint listens. */
  public InetSocketAddress address() {
    return connections.address();
  }

  private static byte[] answer(
      String request, Supplier<Health> source, @Nullable Supplier<String> metrics) {
    String[] words = request.split("[ ?]", 3);
    boolean isHead = words[0].equals("HEAD");
    if (words.length < 2 || !(isHead || words[0].equals("GET"))) {
      return response(405, "text/plain", "use GET", false);
    }
    if (metrics != null && words[1].equals("/metrics")) {
      return scrape(metrics, isHead);
    }
    try {
      return switch (words[1]) {
        case "/live" -> {
          Health health = source.get();
          yield response(health.live() ? 200 : 503, "text/plain", health.toString(), isHead);
        }
        case "/ready" -> {
          Health health = source.get();
          yield response(health.ready() ? 200 : 503, "text/plain", health.toString(), isHead);
        }
        case "/status" -> response(200, "application/json", json(source.get()), isHead);
        default -> response(404, "text/plain", "use /live, /ready or /status", isHead);
      };
    } catch (RuntimeException e) {
      String text = "the health cannot be determined: " + Failures.describe(e);
      return response(500, "text/plain", text, isHead);
    }
  }

  private static byte[] scrape(Supplier<String> metrics, boolean isHead) {
    try {
      return response(200, "text/plain; version=0.0.4", metrics.get().stripTrailing(), isHead);
    } catch (RuntimeException e) {
      String text = "the metrics cannot be read: " + Failures.describe(e);
      return response(500, "text/plain", text, isHead);
    }
  }

  private static byte[] response(int status, String type, String text, boolean isHead) {
    String body = text + "\n";
    String head = "HTTP/1.1 " + status + " \r\nContent-Type: " + type
        + "; charset=utf-8\r\nContent-Length: " + body.getBytes(StandardCharsets.UTF_8).length
        + "\r\nConnection: close\r\n\r\n";
    return (isHead ? head : head + body).getBytes(StandardCharsets.UTF_8);
  }

  private static String json(Health health) {
    return "{\"live\":" + health.live()
        + ",\"ready\":" + health.ready()
        + ",\"waitsFor\":" + Printable.json(health.waitsFor())
        + ",\"findings\":"
        + health.findings().stream()
            .map(HealthEndpoint::json)
            .collect(Collectors.joining(",", "[", "]}"));
  }

  private static String json(Finding finding) {
    return "{\"kind\":" + Printable.json(finding.kind())
        + ",\"server\":" + Printable.json(finding.server().value())
        + ",\"problem\":" + Printable.json(finding.problem())
        + ",\"advice\":" + Printable.json(finding.advice()) + "}";
  }

  /** Stops the endpoint. A second call has no effect. */
  @Override
  public void close() {
    connections.close();
  }
}
