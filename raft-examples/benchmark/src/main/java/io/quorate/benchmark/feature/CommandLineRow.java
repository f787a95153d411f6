// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.feature.Rounds.Turn;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Whole runs of the CLI's script, beside {@code etcdctl} and an empty Java program. */
final class CommandLineRow {
  private static final int OBJECTS = 1000;

  /** A program that does nothing. */
  static final class Empty {
    private Empty() {}

    public static void main(String[] arguments) {}
  }

  private CommandLineRow() {}

  static void run(Setup setup) throws Exception {
    Optional<EtcdCluster> etcd = EtcdCluster.start(setup.processes(), setup.rounds());
    String text = setup.inputs().text(100);
    etcd.ifPresent(peer -> peer.client.call(client -> Callers.forEach(
        0, OBJECTS, key -> client.put("/key" + key, text.getBytes(StandardCharsets.UTF_8)))));
    for (int groups : new TreeSet<>(List.of(Access.STRUCTURES + 1, setup.inputs().manyGroups))) {
      QuorateCluster cluster = new QuorateCluster(setup.processes(), "", groups);
      cluster
          .leader()
          .call(access -> Callers.forEach(
              0,
              OBJECTS,
              key -> access
                  .catalog()
                  .call(new Catalog.Put(key, 1, new Catalog.Text(text)))
                  .join()));
      String log = cluster.directory(0).resolve("raft").toString();
      String suffix = " with " + groups + " groups";
      compare(
          setup,
          "status" + suffix,
          cluster.online("status"),
          etcd.map(peer -> peer.ctl("endpoint", "status", "--cluster")));
      compare(
          setup,
          "query" + suffix,
          cluster.online("query", "{\"@type\":\"Get\",\"key\":1}"),
          etcd.map(peer -> peer.ctl("get", "/key1")));
      compare(
          setup,
          "state" + suffix,
          cluster.online("state"),
          etcd.map(peer -> peer.ctl("get", "--prefix", "/key")));
      compare(
          setup,
          "log dump" + suffix,
          QuorateCluster.offline("log", "dump", "--running", log),
          Optional.empty());
      compare(
          setup,
          "lock run" + suffix,
          cluster.online("lock run", "--group=" + Access.STRUCTURES, "job", "--", "true"),
          etcd.map(peer -> peer.ctl("lock", "job", "true")));
    }
  }

  private static void compare(
      Setup setup, String title, List<String> command, Optional<List<String>> ofEtcd) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Map<String, Turn> turns = new LinkedHashMap<>();
    turns.put("CLI", running(setup, command));
    ofEtcd.ifPresent(peer -> turns.put("etcdctl", running(setup, peer)));
    turns.put(
        "empty Java",
        running(setup, List.of(java, "-cp", ChildJvm.CLASS_PATH, Empty.class.getName())));
    setup.rounds().compare(title, turns);
  }

  /** Repeats the command, so that the script has its class archive after the warm-up. */
  private static Turn running(Setup setup, List<String> command) {
    return slice -> Callers.measure(1, slice, caller -> setup.processes().run(command));
  }
}
