// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Three servers and a client of one build, each in its own process. Server 0 leads. */
final class QuorateCluster {
  static final int FOLLOWER = 2;

  /** What the names of this build's candidates end with. */
  final String suffix;

  final List<String> addresses = loopbackAddresses(3);
  private final Processes processes;
  private final String classPath;
  private final int groups;
  private final Path directory;
  private final List<ChildJvm<Access>> servers = new ArrayList<>();
  private final ChildJvm<Access> client;

  /**
   * Starts the processes, and waits until they serve.
   *
   * @param build class path of another build, or an empty text
   */
  QuorateCluster(Processes processes, String build, int groups) throws IOException {
    this.processes = processes;
    this.groups = groups;
    suffix = build.isEmpty() ? "" : " (other build)";
    classPath = (build.isEmpty() ? "" : build + File.pathSeparator) + ChildJvm.CLASS_PATH;
    directory = processes.newDirectory();
    for (int server = 0; server < addresses.size(); server++) {
      servers.add(start(server, List.of()));
    }
    List<String> all = addresses;
    client = processes.jvm("a client", classPath, () -> new Remote(all));
    leader().call(access -> ((Embedded) access).lead());
    client.awaitStart();
  }

  static List<String> loopbackAddresses(int count) {
    return Stream.generate(() -> "127.0.0.1:" + LoopbackPorts.reserve())
        .limit(count)
        .toList();
  }

  private ChildJvm<Access> start(int server, List<String> options) throws IOException {
    List<String> all = addresses;
    String home = directory(server).toString();
    int count = groups;
    return processes.jvm(
        "a server", classPath, options, () -> new Embedded(all, server, Path.of(home), count));
  }

  Path directory(int server) {
    return directory.resolve("n" + server);
  }

  ChildJvm<Access> leader() {
    return servers.get(0);
  }

  ChildJvm<Access> client() {
    return client;
  }

  /**
   * Returns the process of the remote client, and that of the leader, by their names in a table.
   */
  Map<String, ChildJvm<Access>> interfaces() {
    Map<String, ChildJvm<Access>> all = new LinkedHashMap<>();
    all.put("remote" + suffix, client);
    all.put("embedded" + suffix, leader());
    return all;
  }

  /** Lets the database grow. */
  void fill(int fromMebibytes, int toMebibytes) {
    if (fromMebibytes == 0) {
      leader().call(access -> access.update(SqlDatabase.CREATE).join().index());
    }
    for (String sql : SqlDatabase.inserts(fromMebibytes, toMebibytes)) {
      leader().call(access -> access.update(sql).join().index());
    }
    servers.forEach(QuorateCluster::awaitDatabase);
  }

  private static void awaitDatabase(ChildJvm<Access> server) {
    server.call(access ->
        Processes.retry(() -> access.select("SELECT max(id) FROM item").join()));
  }

  void killFollower() {
    servers.get(FOLLOWER).kill();
  }

  /** Starts the killed server, and waits for its first linearizable read of the database. */
  void startFollower(List<String> jvmOptions) throws IOException {
    servers.set(FOLLOWER, start(FOLLOWER, jvmOptions));
    awaitDatabase(servers.get(FOLLOWER));
  }

  /** Returns a command of the CLI's script. */
  static List<String> offline(String... arguments) {
    List<String> command = new ArrayList<>(List.of(System.getProperty("benchmark.cli", "quorate")));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Returns such a command for this cluster. The first argument is its name, with any blanks. */
  List<String> online(String name, String... arguments) {
    List<String> command = offline(name.split(" ", -1));
    command.addAll(List.of("--cluster", Access.CLUSTER, "--server", String.join(",", addresses)));
    command.addAll(List.of(arguments));
    return command;
  }
}
