// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.examples.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three servers of etcd, which sync their logs, and its Java client in a fourth process. */
final class EtcdCluster {
  private final Processes processes;
  private final Path directory;
  private final List<String> clientUrls = urls();
  private final List<String> peerUrls = urls();
  private final List<Process> servers = new ArrayList<>();
  private final String leaderUrl;
  private final int follower;

  /** The client talks to the leader, as a client of Quorate does. */
  final ChildJvm<EtcdClient> client;

  private EtcdCluster(Processes processes) throws Exception {
    this.processes = processes;
    directory = processes.newDirectory();
    for (int server = 0; server < clientUrls.size(); server++) {
      servers.add(start(server, "new"));
    }
    int leader = Processes.retry(this::findLeader);
    follower = (leader + 1) % clientUrls.size();
    String url = clientUrls.get(leader);
    leaderUrl = url;
    client = processes.jvm(
        "the client of etcd", Processes.classPathWithEtcd(), () -> new EtcdClient(url));
    client.awaitStart();
  }

  /** Starts a cluster, or notes that etcd is not installed. */
  static Optional<EtcdCluster> start(Processes processes, Rounds rounds) throws Exception {
    if (!Processes.areInstalled("etcd", "etcdctl")) {
      rounds.note("etcd is not measured, because it is not installed");
      return Optional.empty();
    }
    rounds.note(processes.run(List.of("etcd", "--version")).lines().findFirst().orElseThrow());
    return Optional.of(new EtcdCluster(processes));
  }

  private static List<String> urls() {
    return QuorateCluster.loopbackAddresses(3).stream()
        .map(address -> "http://" + address)
        .toList();
  }

  private Process start(int server, String state) throws IOException {
    String members = IntStream.range(0, peerUrls.size())
        .mapToObj(each -> "n" + each + "=" + peerUrls.get(each))
        .collect(Collectors.joining(","));
    return processes.daemon(List.of(
        "etcd",
        "--name=n" + server,
        "--data-dir=" + directory.resolve("n" + server),
        "--listen-client-urls=" + clientUrls.get(server),
        "--advertise-client-urls=" + clientUrls.get(server),
        "--listen-peer-urls=" + peerUrls.get(server),
        "--initial-advertise-peer-urls=" + peerUrls.get(server),
        "--initial-cluster=" + members,
        "--initial-cluster-state=" + state,
        "--quota-backend-bytes=" + (8L << 30),
        // Otherwise a member cannot be replaced within seconds of the last one.
        "--strict-reconfig-check=false"));
  }

  private int findLeader() throws IOException, InterruptedException {
    for (int server = 0; server < clientUrls.size(); server++) {
      if (processes.run(ctlOf(clientUrls.get(server), "endpoint", "status")).contains(", true,")) {
        return server;
      }
    }
    throw new IOException("etcd has no leader");
  }

  private static List<String> ctlOf(String endpoints, String... arguments) {
    return Stream.concat(Stream.of("etcdctl", "--endpoints=" + endpoints), Stream.of(arguments))
        .toList();
  }

  /** Returns a command of {@code etcdctl} for the leader. */
  List<String> ctl(String... arguments) {
    return ctlOf(leaderUrl, arguments);
  }

  static List<String> restore(Path backup, Path target) {
    String program = Processes.areInstalled("etcdutl") ? "etcdutl" : "etcdctl";
    return List.of(program, "snapshot", "restore", backup.toString(), "--data-dir=" + target);
  }

  void killFollower() {
    Processes.kill(servers.get(follower));
  }

  /** Replaces the killed server by an empty member, because etcd refuses one that lost its disk. */
  void wipeFollower() throws Exception {
    String member = processes
        .run(ctl("member", "list"))
        .lines()
        .filter(line -> line.contains(peerUrls.get(follower) + ","))
        .findFirst()
        .orElseThrow();
    processes.run(ctl("member", "remove", member.substring(0, member.indexOf(','))));
    // Right after a removal, etcd 3.4 can answer that it does not find a member.
    List<String> add =
        ctl("member", "add", "n" + follower, "--peer-urls=" + peerUrls.get(follower));
    var _ = Processes.retry(() -> processes.run(add));
    Directories.delete(directory.resolve("n" + follower));
  }

  /** Starts the killed server, and waits for its first linearizable read. */
  void startFollower() throws Exception {
    servers.set(follower, start(follower, "existing"));
    // A short timeout keeps the client from waiting a second before it connects again.
    List<String> read = ctlOf(clientUrls.get(follower), "--command-timeout=200ms", "get", "key");
    var _ = Processes.retry(() -> processes.run(read));
  }
}
