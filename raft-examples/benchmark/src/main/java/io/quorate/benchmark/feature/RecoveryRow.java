// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.Recovery;
import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.feature.Rounds.Operation;
import io.quorate.benchmark.feature.Rounds.Turn;
import io.quorate.examples.Directories;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A backup, a restore, a restart and a catch-up of a database, beside etcd and a plain copy. */
final class RecoveryRow {
  private static final int GROUPS = Access.SQL + 1;
  private static final int SMALL_MEBIBYTES = 10;
  private static final int ETCD_VALUES_IN_MEBIBYTE = 16;

  private final Setup setup;
  private final Processes processes;
  private final List<QuorateCluster> clusters;
  private final Optional<EtcdCluster> etcd;

  /** The options of a JVM that uses the AOT cache of this build. */
  private final List<String> withCache;

  /** The directory of the backups that a restore reads. */
  private final Path backups;

  /** What a turn writes, which is deleted after it. */
  private final Path target;

  private RecoveryRow(Setup setup) throws Exception {
    this.setup = setup;
    setup.rounds().note("\"AOT cache\" is a server with that cache and compact object headers");
    processes = setup.processes();
    withCache = TrainingRun.createCache(processes, GROUPS);
    clusters = setup.startQuorate(GROUPS);
    etcd = EtcdCluster.start(processes, setup.rounds());
    backups = processes.newDirectory();
    target = processes.newDirectory().resolve("target");
  }

  static void run(Setup setup) throws Exception {
    RecoveryRow row = new RecoveryRow(setup);
    row.measure(0, SMALL_MEBIBYTES);
    if (setup.largeMebibytes() > SMALL_MEBIBYTES) {
      row.measure(SMALL_MEBIBYTES, setup.largeMebibytes());
    }
  }

  private void measure(int filled, int mebibytes) throws Exception {
    clusters.forEach(cluster -> cluster.fill(filled, mebibytes));
    Path own = backups.resolve("quorate" + mebibytes);
    Path ofEtcd = backups.resolve("etcd" + mebibytes);
    backUp(clusters.get(0).client(), own.toString());
    if (etcd.isPresent()) {
      etcd.get()
          .client
          .call(client -> Callers.forEach(
              filled * ETCD_VALUES_IN_MEBIBYTE,
              mebibytes * ETCD_VALUES_IN_MEBIBYTE,
              key -> client.put("/key" + key, new byte[(1 << 20) / ETCD_VALUES_IN_MEBIBYTE])));
      processes.run(etcd.get().ctl("snapshot", "save", ofEtcd.toString()));
    }
    String size = " of " + mebibytes + " MiB";
    setup.rounds().compare("backup" + size, withCopy(backupTurns(), own));
    setup.rounds().compare("restore" + size, withCopy(restoreTurns(own, ofEtcd), own));
    setup.rounds().compare("restart" + size, startTurns(/* isWiped= */ false));
    setup.rounds().compare("catch-up" + size, withCopy(startTurns(/* isWiped= */ true), own));
  }

  private static void backUp(ChildJvm<Access> jvm, String file) {
    jvm.call(access -> access.backup(Path.of(file)).join() != null);
  }

  private Map<String, Turn> backupTurns() {
    Map<String, Turn> turns = new LinkedHashMap<>();
    String file = target.toString();
    for (QuorateCluster cluster : clusters) {
      turns.put("embedded" + cluster.suffix, writing(() -> backUp(cluster.leader(), file)));
      turns.put("remote" + cluster.suffix, writing(() -> backUp(cluster.client(), file)));
    }
    turns.put("CLI", running(clusters.get(0).online("backup", "--group=" + Access.SQL, file)));
    etcd.ifPresent(peer -> turns.put("etcd", running(peer.ctl("snapshot", "save", file))));
    return turns;
  }

  private Map<String, Turn> restoreTurns(Path own, Path ofEtcd) {
    Map<String, Turn> turns = new LinkedHashMap<>();
    String file = own.toString();
    String data = target.toString();
    List<String> addresses = clusters.get(0).addresses;
    String seeds = Embedded.seedsAsText(addresses);
    clusters.forEach(cluster -> turns.put(
        "embedded" + cluster.suffix,
        writing(() -> cluster
            .client()
            .call(access -> Recovery.restore(
                    Path.of(file), Path.of(data), Embedded.id(0), Embedded.seeds(addresses))
                != null))));
    turns.put(
        "CLI",
        running(QuorateCluster.offline(
            "restore", file, "--data", data, "--self", "n0", "--seeds", seeds)));
    etcd.ifPresent(peer -> turns.put("etcd", running(EtcdCluster.restore(ofEtcd, target))));
    return turns;
  }

  private Map<String, Turn> startTurns(boolean isWiped) {
    Map<String, Turn> turns = new LinkedHashMap<>();
    turns.put("AOT cache", starting(clusters.getFirst(), withCache, isWiped));
    clusters.forEach(
        cluster -> turns.put("no cache" + cluster.suffix, starting(cluster, List.of(), isWiped)));
    etcd.ifPresent(peer -> turns.put("etcd", slice -> {
      peer.killFollower();
      if (isWiped) {
        peer.wipeFollower();
      }
      return Rounds.secondsOf(peer::startFollower);
    }));
    return turns;
  }

  private static Turn starting(QuorateCluster cluster, List<String> jvmOptions, boolean isWiped) {
    return _ -> {
      cluster.killFollower();
      if (isWiped) {
        Directories.delete(cluster.directory(QuorateCluster.FOLLOWER));
      }
      return Rounds.secondsOf(() -> cluster.startFollower(jvmOptions));
    };
  }

  private Map<String, Turn> withCopy(Map<String, Turn> turns, Path source) {
    turns.put("copy", writing(() -> {
      try (FileChannel copy =
          FileChannel.open(Files.copy(source, target), StandardOpenOption.WRITE)) {
        copy.force(true);
      }
    }));
    return turns;
  }

  private Turn running(List<String> command) {
    return writing(() -> processes.run(command));
  }

  private Turn writing(Operation operation) {
    return slice -> {
      try {
        return Rounds.secondsOf(operation);
      } finally {
        if (Files.exists(target)) {
          Directories.delete(target);
        }
      }
    };
  }
}
