// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.RaftNode;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Request;
import io.quorate.testing.simulation.plan.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The callers of the servers. They never repeat a failed request. */
final class Callers {
  private final GrayCluster cluster;
  private final GrayPlan.Load load;
  private final SplittableRandom random;
  private final Bytes command;
  private final List<Request> requests = new ArrayList<>();
  private final GrayPlan.Calls calls;
  private final Map<NodeId, SimulatedClient> clients = new TreeMap<>();

  /** Number of servers that roaming callers have left. */
  private int moves;

  Callers(GrayCluster cluster, GrayPlan.Load load, GrayPlan.Calls calls) {
    this.calls = calls;
    this.cluster = cluster;
    this.load = load;
    this.random = cluster.newRandom();
    this.command = Bytes.wrap(new byte[load.commandBytes()]);
  }

  /** Sends requests until the next probe is due. */
  void runAfter(Probe probe) {
    long end = probe.at() + Episode.PROBE_INTERVAL;
    long mean = TimeUnit.SECONDS.toNanos(1) / load.perSecond();
    while (true) {
      long pause = (long) (-mean * StrictMath.log(1 - random.nextDouble()));
      cluster.runFor(Math.min(pause, end - cluster.time().now()));
      if (cluster.time().now() == end) {
        return;
      }
      send(servers(probe), random.nextInt(100) < load.readPercent() ? null : command);
    }
  }

  /** Proposes one command of another size. */
  void propose(Probe probe, int bytes) {
    send(servers(probe), Bytes.wrap(new byte[bytes]));
  }

  private List<GrayServer> servers(Probe probe) {
    List<GrayServer> answering = cluster.answering();
    return answering.stream()
        .filter(server -> switch (load.routing()) {
          case EVERY_SERVER -> true;
          case READY_SERVERS -> probe.isReady(server.id());
          case ONE_FOLLOWER -> server.id().equals(Settings.server(2));
          case ROAMING -> server.equals(answering.get(moves % answering.size()));
        })
        .toList();
  }

  /** Sends a command to one of these servers, or a read if there is no command. */
  private void send(List<GrayServer> servers, @Nullable Bytes proposal) {
    if (!servers.isEmpty()) {
      GrayServer server = servers.get(random.nextInt(servers.size()));
      int group = random.nextInt(load.busyGroups());
      AtomicBoolean isSent = new AtomicBoolean(true);
      CompletableFuture<?> outcome = call(server, group, proposal, isSent);
      int before = moves;
      CompletableFuture<?> _ = outcome.whenComplete(
          (result, failure) -> moves += failure != null && moves == before ? 1 : 0);
      requests.add(
          new Request(cluster.time().now(), server.id(), group, proposal == null, isSent, outcome));
    }
  }

  private CompletableFuture<?> call(
      GrayServer server, int group, @Nullable Bytes proposal, AtomicBoolean isSent) {
    RaftNode<Bytes, Long> node = server.node(group);
    if (proposal == null) {
      return node.read(() -> 0, calls.timeout());
    } else if (!calls.isRemote() || group > 0) {
      return node.propose(proposal, calls.timeout());
    }
    isSent.set(false);
    return clients
        .computeIfAbsent(
            server.id(), id -> new SimulatedClient(cluster, id, CallerProfile.DEFAULT.roundTrip()))
        .propose(proposal, calls.timeout(), () -> isSent.set(true));
  }

  List<Request> requestsSince(long at) {
    return requests.stream().filter(request -> request.at() >= at).toList();
  }
}
