// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.RaftNode;
import io.quorate.model.Bytes;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Request;
import io.quorate.testing.simulation.plan.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The callers in the processes of the servers. They never repeat a failed request. */
final class Callers {
  private final GrayCluster cluster;
  private final GrayPlan.Load load;
  private final SplittableRandom random;
  private final Bytes command;
  private final List<Request> requests = new ArrayList<>();

  Callers(GrayCluster cluster, GrayPlan.Load load) {
    this.cluster = cluster;
    this.load = load;
    this.random = cluster.newRandom();
    this.command = Bytes.wrap(new byte[load.commandBytes()]);
  }

  /** Sends requests until the next probe is due. */
  void runAfter(Probe probe) {
    List<GrayServer> servers = servers(probe);
    long end = probe.at() + Episode.PROBE_INTERVAL;
    long mean = TimeUnit.SECONDS.toNanos(1) / load.perSecond();
    while (true) {
      long pause = (long) (-mean * StrictMath.log(1 - random.nextDouble()));
      cluster.runFor(Math.min(pause, end - cluster.time().now()));
      if (cluster.time().now() == end) {
        return;
      }
      send(servers, random.nextInt(100) < load.readPercent() ? null : command);
    }
  }

  /** Proposes one command of another size. */
  void propose(Probe probe, int bytes) {
    send(servers(probe), Bytes.wrap(new byte[bytes]));
  }

  private List<GrayServer> servers(Probe probe) {
    return cluster.answering().stream()
        .filter(server -> switch (load.routing()) {
          case EVERY_SERVER -> true;
          case READY_SERVERS -> probe.isReady(server.id());
          case ONE_FOLLOWER -> server.id().equals(Settings.server(2));
        })
        .toList();
  }

  /** Sends a command to one of these servers, or a read if there is no command. */
  private void send(List<GrayServer> servers, @Nullable Bytes proposal) {
    if (!servers.isEmpty()) {
      GrayServer server = servers.get(random.nextInt(servers.size()));
      int group = random.nextInt(load.busyGroups());
      RaftNode<Bytes, Long> node = server.node(group);
      CompletableFuture<?> outcome = proposal == null ? node.read(() -> 0) : node.propose(proposal);
      requests.add(
          new Request(cluster.time().now(), server.id(), group, proposal == null, outcome));
    }
  }

  List<Request> requestsSince(long at) {
    return requests.stream().filter(request -> request.at() >= at).toList();
  }
}
