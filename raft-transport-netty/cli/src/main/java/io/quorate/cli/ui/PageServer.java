// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.cli.console.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the files of the page and its JSON. Only this class needs the module
 * {@code jdk.httpserver}.
 *
 * <p>Every path begins with a random token, because the page shows what only an operator may read.
 * A foreign site can point its own name at 127.0.0.1, so on loopback the server also accepts only
 * the names of loopback, with any port, because a tunnel may change that.
 */
public final class PageServer implements AutoCloseable {
  /** A source of JSON. */
  public interface Route {
    Object answer(Map<String, String> query);
  }

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'";
  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[(:|0:0:0:0:0:0:0):1])(:\\d+)?");
  private static final Pattern FILE = Pattern.compile("[a-z]+\\.(html|css|js|svg)");
  private static final Map<String, String> TYPES = Map.of(
      "html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

  private final Map<String, Route> routes;
  private final InetAddress host;
  private final String root;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newFixedThreadPool(8);

  /** Starts to listen. */
  public PageServer(InetSocketAddress address, Map<String, Route> routes) throws IOException {
    this.routes = routes;
    this.host = address.getAddress();
    this.root = "/" + newToken() + "/";
    // Without these limits, a browser that vanishes in a request would keep a thread for ever.
    System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "30");
    System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "30");
    System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "500");
    try {
      server = HttpServer.create(address, 0);
    } catch (BindException e) {
      throw new IOException(
          "cannot listen on " + address.getHostString() + ":" + address.getPort() + " ("
              + e.getMessage() + "): change --port or --bind",
          e);
    }
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  private static String newToken() {
    byte[] token = new byte[16];
    new SecureRandom().nextBytes(token);
    return HexFormat.of().formatHex(token);
  }

  /** Returns the address for a browser. */
  public String url() {
    String name = host.isAnyLocalAddress() ? "127.0.0.1" : host.getHostAddress();
    return "http://" + (name.contains(":") ? "[" + name + "]" : name) + ":"
        + server.getAddress().getPort() + root;
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getRawPath();
      String named = Objects.toString(exchange.getRequestHeaders().getFirst("Host"), "");
      if ((host.isLoopbackAddress() && !LOOPBACK.matcher(named).matches())
          || !hasRoot(path + "/")) {
        refuse(exchange, 403, "Use the address that quorate ui has printed.");
      } else if (!exchange.getRequestMethod().equals("GET")) {
        exchange.getResponseHeaders().set("Allow", "GET");
        refuse(exchange, 405, "This page only reads.");
      } else if (path.length() < root.length()) {
        // The page names its files relative to the slash. A proxy may have added a prefix.
        exchange.getResponseHeaders().set("Location", root.substring(1));
        refuse(exchange, 302, "The address ends with a slash.");
      } else {
        serve(exchange, path.equals(root) ? "index.html" : path.substring(root.length()));
      }
    }
  }

  private boolean hasRoot(String path) {
    String start = path.substring(0, Math.min(path.length(), root.length()));
    return MessageDigest.isEqual(root.getBytes(UTF_8), start.getBytes(UTF_8));
  }

  private void serve(HttpExchange exchange, String name) throws IOException {
    Route route = routes.get(name);
    if (route != null) {
      send(
          exchange,
          200,
          "application/json",
          Json.of(route.answer(queryOf(exchange))).getBytes(UTF_8));
      return;
    }
    Matcher file = FILE.matcher(name);
    try (InputStream in = file.matches() ? PageServer.class.getResourceAsStream(name) : null) {
      if (in == null) {
        refuse(exchange, 404, "There is no such file.");
      } else {
        send(exchange, 200, requireNonNull(TYPES.get(file.group(1))), in.readAllBytes());
      }
    }
  }

  private static Map<String, String> queryOf(HttpExchange exchange) {
    Map<String, String> query = new HashMap<>();
    for (String pair :
        Objects.toString(exchange.getRequestURI().getRawQuery(), "").split("&", -1)) {
      String[] parts = pair.split("=", 2);
      query.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    return query;
  }

  private static void refuse(HttpExchange exchange, int status, String why) throws IOException {
    send(exchange, status, "text/plain", (why + "\n").getBytes(UTF_8));
  }

  private static void send(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    Headers headers = exchange.getResponseHeaders();
    headers.set("Content-Type", type + "; charset=utf-8");
    headers.set("Content-Security-Policy", POLICY);
    headers.set("Cross-Origin-Resource-Policy", "same-origin");
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("Referrer-Policy", "no-referrer");
    headers.set("Cache-Control", "no-store");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, -1);
    } else {
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
