// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Servers of a cluster in this process, with real sockets and files. */
final class TestServers implements AutoCloseable {
  static final String CLUSTER = "texts";

  /** Findings and some refusals come after a few election timeouts, so this one is short. */
  static final RaftConfig HASTY = Steady.CONFIG.toBuilder()
      .electionTimers(true)
      .electionTimeout(Duration.ofMillis(200))
      .build();

  private static final Duration NEVER = Duration.ofHours(1);

  private final Path data;
  private final Map<NodeId, String> addresses = new TreeMap<>();
  private final Map<NodeId, RaftNode<String, Long>> nodes = new TreeMap<>();
  private int version = 1;

  /** Chooses free ports for three servers. */
  TestServers(Path data) {
    this.data = data;
    for (String id : new String[] {"n1", "n2", "n3"}) {
      addresses.put(NodeId.of(id), freeAddress());
    }
  }

  /** Starts a cluster of three servers. Its leader is n1, until the test changes that. */
  static TestServers start(Path data) throws IOException {
    TestServers servers = new TestServers(data);
    for (NodeId id : servers.addresses.keySet()) {
      servers.nodes.put(
          id,
          servers
              .builder(id, servers.address(id.value()), Steady.CONFIG)
              .bootstrap(servers.addresses)
              .start());
    }
    servers.elect("n1");
    servers.settle();
    return servers;
  }

  static String freeAddress() {
    return LoopbackPorts.reserveAddress();
  }

  void start(String id) throws IOException {
    start(id, address(id));
  }

  void start(String id, String address) throws IOException {
    start(NodeId.of(id), address, Steady.CONFIG);
  }

  /** Starts a server that has election timers and soon reports what it misses. */
  void startHasty(String id) throws IOException {
    start(NodeId.of(id), address(id), HASTY);
  }

  private void start(NodeId self, String address, RaftConfig config) throws IOException {
    nodes.put(self, builder(self, address, config).seeds(addresses).start());
  }

  private RaftNode.Builder<String, Long> builder(NodeId self, String address, RaftConfig config) {
    return RaftNode.builder(new Lengths(version), Codec.utf8())
        .transport(NettyTransport.builder(CLUSTER, self)
            .listen(address)
            .handshakeTimeout(NEVER)
            .deadAfter(NEVER)
            .build())
        .dataDirectory(directory(self.value()))
        .clients(Codec.int64())
        .config(config);
  }

  /** Makes this server the leader of a cluster that has none. */
  void elect(String id) {
    Steady.elect(List.of(node(id)));
  }

  /**
   * Waits until the leader has no entry to add, and all members have stored and applied its log.
   */
  void settle() {
    Steady.awaitSettled(nodes.values());
  }

  /** Sets the version of the commands that servers support from their next start on. */
  void install(int later) {
    version = later;
  }

  /** Deletes the data of a stopped server. */
  void wipe(String id) throws IOException {
    try (Stream<Path> files = Files.walk(directory(id))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /**
   * Repeats a command that only reads, until its output contains this pattern. One round of
   * questions leaves out the servers that need more than a second.
   */
  Run awaitOutput(String pattern, String... args) {
    return Await.value(
        nodes.values(),
        () -> run(args),
        run -> Pattern.compile(pattern).matcher(run.out()).find());
  }

  /** Repeats the command {@code status} until its output contains this text. */
  String awaitProblem(String text) {
    return awaitOutput(Pattern.quote(text), "status").out();
  }

  void awaitHealth() {
    var unused = Await.value(nodes.values(), () -> run("status"), run -> run.code() == 0);
  }

  void stopAll() {
    nodes.keySet().forEach(id -> stop(id.value()));
  }

  /** Stops a server without a transfer of the leadership, which could wait for a stopped one. */
  void stop(String id) {
    node(id).stepDown();
    node(id).close();
  }

  RaftNode<String, Long> node(String id) {
    return requireNonNull(nodes.get(NodeId.of(id)));
  }

  String address(String id) {
    return requireNonNull(addresses.get(NodeId.of(id)));
  }

  Path directory(String id) {
    return data.resolve(id);
  }

  /** Runs a command for this cluster. */
  Run run(String... args) {
    return Run.of(with(args));
  }

  /** Returns these arguments with the options that name this cluster. */
  String[] with(String... args) {
    return with(String.join(",", addresses.values()), args);
  }

  /** Returns these arguments with the options for a client that knows these addresses. */
  static String[] with(String asked, String[] args) {
    String[] all = new String[args.length + 4];
    System.arraycopy(args, 0, all, 0, args.length);
    all[args.length] = "--cluster";
    all[args.length + 1] = CLUSTER;
    all[args.length + 2] = "--server";
    all[args.length + 3] = asked;
    return all;
  }

  @Override
  public void close() {
    stopAll();
  }
}
