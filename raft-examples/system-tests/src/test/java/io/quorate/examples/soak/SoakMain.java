// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import io.quorate.Codec;
import io.quorate.Health;
import io.quorate.RaftConfig;
import io.quorate.RaftException;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.SnapshotPolicy;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * The main class of a server of the soak test. Each line of its standard input is a number and a
 * request. The answer is the same number, an outcome, and a result or a reason. The process ends
 * when its standard input ends.
 */
final class SoakMain {
  static final String WITNESS = "witness";

  /** Group with the default settings, under which it never takes a snapshot in this test. */
  static final long ARCHIVE = 0;

  /** With these snapshots, the entries of all groups fit into the disk three times. */
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .snapshots(SnapshotPolicy.builder().everyBytes(512 << 10).build())
      .build();

  /** Findings that describe a busy machine, and call for no operator. */
  private static final Set<String> HARMLESS = Set.of("disk-slow", "clock");

  private record Replica(RaftNode<String, Long> node, Sequences state) {}

  private final RaftServer server;
  private final Map<Long, RaftNode<?, ?>> nodes = new HashMap<>();
  private final Map<Long, Replica> replicas = new HashMap<>();

  private SoakMain(RaftServer server) {
    this.server = server;
  }

  /** Takes the name of the server, its directory, and all servers as {@code NAME=HOST:PORT}. */
  public static void main(String[] args) throws IOException {
    NodeId self = NodeId.of(args[0]);
    Map<NodeId, String> seeds = new HashMap<>();
    for (String seed : Arrays.asList(args).subList(2, args.length)) {
      String[] words = seed.split("=", 2);
      seeds.put(NodeId.of(words[0]), words[1]);
    }
    Thread.setDefaultUncaughtExceptionHandler((thread, e) -> end(thread.getName() + ": " + e));
    NettyTransport transport = NettyTransport.builder("soak", self)
        .listen("127.0.0.1:0")
        .advertise(seeds.getOrDefault(self, ""))
        .build();
    try (RaftServer server = RaftServer.builder()
        .transport(transport)
        .dataDirectory(Path.of(args[1]))
        .config(CONFIG)
        .seeds(seeds)
        .start()) {
      System.out.println("port " + transport.localAddress().getPort());
      new SoakMain(server).serve();
    }
  }

  private static void end(String reason) {
    System.out.println("stopped " + reason);
    Runtime.getRuntime().halt(1);
  }

  private void serve() throws IOException {
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<String> words = List.of(line.split(" ", -1));
      List<Long> numbers = words.stream().skip(2).map(Long::valueOf).toList();
      CompletableFuture<?> _ = answer(words.get(1), numbers)
          .handle((answer, failure) -> failure == null ? "ok " + answer : describe(failure))
          .thenAccept(answer -> System.out.println(words.get(0) + " " + answer.replace('\n', ' ')));
    }
  }

  private CompletableFuture<?> answer(String request, List<Long> numbers) throws IOException {
    return switch (request) {
      case "groups" -> {
        runOnly(numbers);
        yield CompletableFuture.completedFuture("");
      }
      case "stored" -> CompletableFuture.completedFuture(new TreeSet<>(server.groups()));
      case "write" -> in(numbers.get(0), replica -> write(replica, numbers));
      case "read" -> in(numbers.get(0), replica -> replica.node.read(replica.state::counts));
      case "committed" -> CompletableFuture.completedFuture(committed(numbers.get(0)));
      case "heap" -> CompletableFuture.completedFuture(liveHeapBytes());
      case "health" -> health();
      case "full" ->
        CompletableFuture.completedFuture(
            server.health().findings().stream().anyMatch(f -> f.kind().equals("disk-full")));
      case "spread" -> {
        server.spreadLeaders();
        yield CompletableFuture.completedFuture("");
      }
      default -> throw new IllegalArgumentException("unknown request " + request);
    };
  }

  /** Starts these groups and deletes all others. */
  private void runOnly(List<Long> groups) throws IOException {
    Set<Long> others = new TreeSet<>(server.groups());
    others.addAll(nodes.keySet());
    groups.forEach(others::remove);
    for (long group : others) {
      server.delete(group);
      nodes.remove(group);
      replicas.remove(group);
    }
    for (long group : groups) {
      if (!nodes.containsKey(group)) {
        nodes.put(group, start(group));
      }
    }
  }

  private RaftNode<?, ?> start(long group) throws IOException {
    RaftConfig config = group == ARCHIVE ? RaftConfig.DEFAULT : CONFIG;
    RaftListener listener = new RaftListener() {
      @Override
      public void onFailure(String reason) {
        end("group " + group + ": " + reason);
      }
    };
    if (server.id().value().equals(WITNESS)) {
      return server.witness(group).config(config).listener(listener).start();
    }
    Sequences state = new Sequences();
    RaftNode<String, Long> node = server
        .node(group, state, Codec.utf8())
        .config(config)
        .listener(listener)
        .start();
    replicas.put(group, new Replica(node, state));
    return node;
  }

  private CompletableFuture<?> in(long group, Function<Replica, CompletableFuture<?>> request) {
    Replica replica = replicas.get(group);
    return replica == null
        ? CompletableFuture.failedFuture(new IllegalStateException("there is no group " + group))
        : request.apply(replica);
  }

  /** Takes the group, the writer, the number of the command, and its size. */
  private static CompletableFuture<Long> write(Replica replica, List<Long> numbers) {
    String padding = "x".repeat(Math.toIntExact(numbers.get(3)));
    return replica
        .node
        .propose(numbers.get(1) + " " + numbers.get(2) + " " + padding)
        .thenApply(applied -> applied.result());
  }

  private long committed(long group) {
    RaftNode<?, ?> node = nodes.get(group);
    return node == null ? 0 : node.status().commitIndex();
  }

  /** Returns the size of the heap after a full collection. */
  private static long liveHeapBytes() {
    System.gc();
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .map(MemoryPoolMXBean::getCollectionUsage)
        .mapToLong(usage -> usage == null ? 0 : usage.getUsed())
        .sum();
  }

  private CompletableFuture<?> health() {
    Health health = server.health();
    return health.ready() && health.findings().stream().allMatch(f -> HARMLESS.contains(f.kind()))
        ? CompletableFuture.completedFuture("")
        : CompletableFuture.failedFuture(new IllegalStateException(health.toString()));
  }

  private static String describe(Throwable failure) {
    Throwable cause = failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
    boolean isUnknown = cause instanceof RaftException raft && raft.mayHaveApplied();
    return (isUnknown ? "unknown " : "refused ") + cause;
  }
}
