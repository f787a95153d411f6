// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Folders;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Servers in this process, with real sockets and files. Each is one node, or has several groups.
 */
final class TestServers implements AutoCloseable {
  static final String CLUSTER = "texts";
  static final List<Long> GROUPS = List.of(1L, 2L, 3L, 4L);

  /** Findings and some refusals come after a few election timeouts, so this one is short. */
  static final RaftConfig HASTY = Steady.CONFIG.toBuilder()
      .electionTimers(true)
      .electionTimeout(Duration.ofMillis(200))
      .build();

  private static final Duration NEVER = Duration.ofHours(1);
  private static final List<String> THREE = List.of("n1", "n2", "n3");

  private final Path data;
  private final Map<NodeId, String> seeds = new TreeMap<>();
  private final Map<String, String> addresses = new TreeMap<>();
  private final Map<String, RaftServer> servers = new TreeMap<>();
  private final Map<String, RaftNode<String, Long>> nodes = new TreeMap<>();
  private final List<Long> groups;
  private final List<String> asked;
  private int version = 1;
  private long maxSnapshotBytesPerSecond;

  /** Chooses free ports for three nodes. Commands know all their addresses. */
  TestServers(Path data) {
    this(data, List.of(0L), THREE, THREE);
  }

  private TestServers(Path data, List<Long> groups, List<String> ids, List<String> asked) {
    this.data = data;
    this.groups = groups;
    this.asked = asked;
    ids.forEach(id -> seeds.put(NodeId.of(id), address(id)));
  }

  /** Chooses free ports for servers with the {@link #GROUPS}. Commands know only that of n1. */
  static TestServers ofGroups(Path data, String... ids) {
    return new TestServers(data, GROUPS, List.of(ids), List.of("n1"));
  }

  /** Starts three such servers. n1 leads, and the state of each group is its number. */
  static TestServers startGroups(Path data) throws IOException {
    TestServers servers = ofGroups(data, "n1", "n2", "n3");
    for (String id : THREE) {
      servers.start(id, GROUPS, node -> node.bootstrap(servers.seeds));
    }
    servers.elect("n1");
    for (long group : GROUPS) {
      servers.node("n1", group).propose("x".repeat((int) group)).join();
      Steady.awaitSettled(THREE.stream().map(id -> servers.node(id, group)).toList());
    }
    return servers;
  }

  /** Starts a cluster of three servers. Its leader is n1, until the test changes that. */
  static TestServers start(Path data) throws IOException {
    TestServers servers = new TestServers(data);
    for (String id : THREE) {
      var node = servers.builder(id, servers.address(id), Steady.CONFIG);
      servers.nodes.put(id + "/0", node.bootstrap(servers.seeds).start());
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
    start(id, address, Steady.CONFIG);
  }

  /** Starts a server that has election timers and soon reports what it misses. */
  void startHasty(String id) throws IOException {
    start(id, address(id), HASTY);
  }

  private void start(String id, String address, RaftConfig config) throws IOException {
    nodes.put(id + "/0", builder(id, address, config).seeds(seeds).start());
  }

  /** Starts these groups, and first their server if it does not run. */
  void start(String id, List<Long> started, Consumer<RaftNode.Builder<String, Long>> mode)
      throws IOException {
    RaftServer server = servers.get(id);
    if (server == null) {
      server = RaftServer.builder()
          .transport(transport(id, address(id)))
          .dataDirectory(directory(id))
          .maxSnapshotBytesPerSecond(maxSnapshotBytesPerSecond)
          .config(Steady.CONFIG)
          .start();
      servers.put(id, server);
    }
    for (long group : started) {
      var node = server.node(group, new Lengths(version), Codec.utf8()).clients(Codec.int64());
      mode.accept(node);
      nodes.put(id + "/" + group, node.start());
    }
  }

  void delete(String id, long group) throws IOException {
    requireNonNull(servers.get(id)).delete(group);
  }

  private static NettyTransport transport(String id, String address) {
    return NettyTransport.builder(CLUSTER, NodeId.of(id))
        .trustedNetwork()
        .listen(address)
        .handshakeTimeout(NEVER)
        .deadAfter(NEVER)
        .build();
  }

  private RaftNode.Builder<String, Long> builder(String id, String address, RaftConfig config) {
    return RaftNode.builder(new Lengths(version), Codec.utf8())
        .transport(transport(id, address))
        .dataDirectory(directory(id))
        .clients(Codec.int64())
        .config(config);
  }

  /** Makes this server the leader of a cluster that has none. */
  void elect(String id) {
    groups.forEach(group -> Steady.elect(List.of(node(id, group))));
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

  /** Limits the snapshot traffic of servers with groups, from their next start on. */
  void limitSnapshots(long bytesPerSecond) {
    maxSnapshotBytesPerSecond = bytesPerSecond;
  }

  /** Deletes the data of a stopped server. */
  void wipe(String id) throws IOException {
    Folders.delete(directory(id));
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

  /** Repeats a command until its output contains this text. */
  Run await(String text, String... args) {
    return awaitOutput(Pattern.quote(text), args);
  }

  /** Repeats the command {@code status} until its output contains this text. */
  String awaitProblem(String text) {
    return await(text, "status").out();
  }

  void awaitHealth() {
    var _ = Await.value(nodes.values(), () -> run("status"), run -> run.code() == 0);
  }

  void stopAll() {
    List<String> ids = hasGroups()
        ? List.copyOf(servers.keySet())
        : nodes.values().stream().map(node -> node.id().value()).toList();
    ids.forEach(this::stop);
  }

  private boolean hasGroups() {
    return groups.equals(GROUPS);
  }

  /** Stops a server without a transfer of the leadership, which could wait for a stopped one. */
  void stop(String id) {
    nodes.values().stream()
        .filter(node -> node.id().equals(NodeId.of(id)))
        .forEach(RaftNode::stepDown);
    if (hasGroups()) {
      requireNonNull(servers.remove(id)).close();
    } else {
      node(id).close();
    }
  }

  RaftNode<String, Long> node(String id) {
    return node(id, 0);
  }

  RaftNode<String, Long> node(String id, long group) {
    return requireNonNull(nodes.get(id + "/" + group));
  }

  Map<NodeId, String> seeds() {
    return seeds;
  }

  String address(String id) {
    return addresses.computeIfAbsent(id, _ -> freeAddress());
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
    return with(String.join(",", asked.stream().map(this::address).toList()), args);
  }

  /** Returns these arguments with the options for a client that knows these addresses. */
  static String[] with(String asked, String[] args) {
    return Stream.concat(Stream.of(args), Stream.of("--cluster", CLUSTER, "--server", asked))
        .toArray(String[]::new);
  }

  @Override
  public void close() {
    stopAll();
  }
}
