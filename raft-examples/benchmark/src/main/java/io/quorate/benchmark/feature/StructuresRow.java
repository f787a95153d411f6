// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.feature.Rounds.Turn;
import io.quorate.benchmark.fleet.Registry;
import io.quorate.benchmark.fleet.ZooKeeperRegistry;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Locks, elections, counters and a map, beside ZooKeeper and etcd. */
final class StructuresRow {
  private static final int VALUE_BYTES = 100;

  private enum Kind {
    LOCK,
    ELECTION,
    COUNTER,
    PUT,
    GET
  }

  private final Setup setup;
  private final List<QuorateCluster> clusters;
  private final Map<String, ChildJvm<? extends Coordination>> peers = new LinkedHashMap<>();

  private StructuresRow(Setup setup) throws Exception {
    this.setup = setup;
    clusters = setup.startQuorate(Access.STRUCTURES + 1);
    peers.put("ZooKeeper", startZooKeeper(setup.processes()));
    EtcdCluster.start(setup.processes(), setup.rounds())
        .ifPresent(etcd -> peers.put("etcd", etcd.client));
  }

  static void run(Setup setup) throws Exception {
    StructuresRow row = new StructuresRow(setup);
    List.of(Kind.LOCK, Kind.ELECTION, Kind.COUNTER).forEach(kind -> row.compare(kind, 0));
    int filled = 0;
    for (int keys : setup.inputs().keys) {
      row.fill(filled, keys);
      filled = keys;
      List.of(Kind.PUT, Kind.GET).forEach(kind -> row.compare(kind, keys));
    }
  }

  private static ChildJvm<Coordination> startZooKeeper(Processes processes) throws IOException {
    List<Integer> ports = Stream.generate(LoopbackPorts::reserve).limit(9).toList();
    Registry ensemble = new ZooKeeperRegistry(
        List.copyOf(ports.subList(0, 3)), List.copyOf(ports.subList(3, 9)), Duration.ZERO);
    for (int server = 0; server < ensemble.ports().size(); server++) {
      int number = server;
      String directory = processes.newDirectory().toString();
      processes.jvm(
          "ZooKeeper",
          ensemble.classPath(),
          () -> ensemble.startServer(number, Path.of(directory)));
    }
    return processes.jvm(
        "Curator", ensemble.classPath(), () -> CuratorCoordination.connect(ensemble.ports()));
  }

  private void fill(int from, int to) {
    clusters.forEach(cluster -> cluster
        .leader()
        .call(access -> create(new QuorateCoordination(access.structures()), from, to)));
    peers.values().forEach(peer -> peer.call(client -> create(client, from, to)));
  }

  private static boolean create(Coordination service, int from, int to) throws Exception {
    return Callers.forEach(from, to, key -> service.create("/key" + key, new byte[VALUE_BYTES]));
  }

  private void compare(Kind kind, int keys) {
    for (int callers : setup.inputs().callers) {
      Map<String, Turn> turns = Setup.turnsOf(
          clusters,
          (access, slice) -> Callers.measure(
              callers, slice, request(new QuorateCoordination(access.structures()), kind, keys)));
      peers.forEach((name, peer) -> turns.put(
          name,
          slice ->
              peer.call(client -> Callers.measure(callers, slice, request(client, kind, keys)))));
      String among = keys == 0 ? "" : " among " + keys;
      setup.rounds().compare(FeaturesMain.titleOf(kind) + " x " + callers + among, turns);
    }
  }

  /** Each caller has its own lock, election and counter. */
  private static Callers.Request request(Coordination service, Kind kind, int keys) {
    return switch (kind) {
      case LOCK -> caller -> service.lockAndUnlock("/lock" + caller);
      case ELECTION -> caller -> service.leadAndResign("/election" + caller);
      case COUNTER -> caller -> service.increment("/counter" + caller);
      case PUT -> caller -> service.put("/key" + Callers.any(keys), new byte[VALUE_BYTES]);
      case GET ->
        caller -> {
          if (service.get("/key" + Callers.any(keys)) != VALUE_BYTES) {
            throw new IllegalStateException("a read has returned another value");
          }
        };
    };
  }
}
