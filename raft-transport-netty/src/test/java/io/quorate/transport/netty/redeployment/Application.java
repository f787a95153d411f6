// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.redeployment;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.HealthEndpoint;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.Tls;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs two servers with TLS, a client, a health endpoint and a leader service, and closes them.
 * Fails unless Quorate calls all of its code with its own context class loader.
 */
public final class Application implements RaftListener {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  /** Time for a request. The first one also waits for the classes, TLS and the first election. */
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private static final Set<String> PLACES = Set.of(
      "apply",
      "encode",
      "decode",
      "listener",
      "service",
      "health",
      "node future",
      "client future",
      "backup future");

  private final Thread container = Thread.currentThread();
  private final Set<String> visited = ConcurrentHashMap.newKeySet();
  private final Set<String> wrong = ConcurrentHashMap.newKeySet();
  private final CountDownLatch allVisited = new CountDownLatch(PLACES.size());
  private final Path directory;
  private final Map<NodeId, String> servers;

  private final Codec<Long> codec = Codec.of(
      number -> Codec.int64().encode(visit("encode", number)),
      bytes -> Codec.int64().decode(visit("decode", bytes)));

  private Application(List<String> arguments) {
    directory = Path.of(arguments.get(0));
    servers = Map.of(N1, arguments.get(1), N2, arguments.get(2));
  }

  /** Runs the application with the directory of the certificates and two addresses. */
  public static void main(String[] arguments) throws Exception {
    new Application(List.of(arguments)).run();
  }

  private void run() throws Exception {
    try (RaftNode<Long, Long> first = start(N1);
        RaftNode<Long, Long> second = start(N2);
        HealthEndpoint health = HealthEndpoint.start(() -> visit("health", first.health()), 0);
        RaftClient<Long, Long> client = RaftClient.builder("test", codec, codec)
            .servers(servers.values())
            .timeout(LIMIT)
            .tls(Tls.mutual(directory.resolve("client")))
            .build()) {
      // Later calls come from threads with other loaders, such as those of the common pool.
      container.setContextClassLoader(ClassLoader.getSystemClassLoader());
      CompletableFuture<?> ofNode = first.propose(1L).thenRun(() -> visit("node future", 0));
      client.propose(2L).thenRun(() -> visit("client future", 0)).join();
      ofNode.join();
      for (RaftNode<Long, Long> node : List.of(first, second)) {
        node.whileLeader(leadership -> visit("service", () -> visit("service", 0)));
      }
      ask(health);
      // If a future completes early, its callback runs on the caller's thread.
      while (!visited.containsAll(Set.of("node future", "client future"))) {
        first.propose(3L).thenRun(() -> visit("node future", 0)).get();
        client.propose(4L).thenRun(() -> visit("client future", 0)).get();
      }
      while (!visited.contains("backup future")) {
        // The state machine takes no snapshots, but a failure runs the callback too.
        client
            .backup(directory.resolve("backup"))
            .handle((_, _) -> visit("backup future", 0))
            .get();
      }
      if (!allVisited.await(30, TimeUnit.SECONDS)) {
        throw new AssertionError("of " + PLACES + ", only " + visited + " were called");
      }
    }
    if (!wrong.isEmpty()) {
      throw new AssertionError("calls with another context class loader: " + wrong);
    }
  }

  private RaftNode<Long, Long> start(NodeId self) throws IOException {
    return RaftNode.builder((Entry<Long> entry) -> visit("apply", entry.command()), codec)
        .clients(codec)
        .transport(NettyTransport.builder("test", self)
            .trustedNetwork()
            .listen(String.valueOf(servers.get(self)))
            .tls(Tls.mutual(directory.resolve(self.value())))
            .build())
        .dataDirectory(Files.createTempDirectory(directory, "data"))
        .seeds(servers)
        .config(RaftConfig.builder().requestTimeout(LIMIT).build())
        .listener(this)
        .start();
  }

  private static void ask(HealthEndpoint health) throws IOException {
    try (Socket socket =
        new Socket(health.address().getAddress(), health.address().getPort())) {
      socket.getOutputStream().write("GET /live HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      socket.getInputStream().readAllBytes();
    }
  }

  @Override
  public void onRole(RaftRole role, long term, @Nullable NodeId leader) {
    visit("listener", role);
  }

  /** Notes a call on one of Quorate's threads, and returns the value. */
  private <T> T visit(String place, T value) {
    Thread thread = Thread.currentThread();
    if (!thread.equals(container)) {
      if (!Application.class.getClassLoader().equals(thread.getContextClassLoader())) {
        wrong.add(place + " on " + thread.getName());
      }
      if (visited.add(place)) {
        allVisited.countDown();
      }
    }
    return value;
  }
}
