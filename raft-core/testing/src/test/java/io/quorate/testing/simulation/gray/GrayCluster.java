// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.Episode.Probe;
import io.quorate.testing.simulation.gray.Episode.Report;
import io.quorate.testing.simulation.gray.GrayPlan.Leaders;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.time.VirtualTime;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The servers of a run, in the simulation's virtual time and network. */
final class GrayCluster implements AutoCloseable {
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final GrayPlan.Shape shape;
  private final GrayServer.Setup setup;
  private final VirtualTime time = new VirtualTime();
  private final SplittableRandom random;
  private final SimulatedNetwork network;
  private final Map<NodeId, GrayServer> servers = new TreeMap<>();
  private int groups;

  GrayCluster(GrayPlan plan, SimulatedNetwork.Observer observer) {
    this(plan.seed(), plan.shape(), GrayServer.Setup.DEFAULT, observer);
  }

  /** Creates a cluster that does not run yet. */
  GrayCluster(
      long seed, GrayPlan.Shape shape, GrayServer.Setup setup, SimulatedNetwork.Observer observer) {
    this.shape = shape;
    this.setup = setup;
    groups = shape.groups();
    random = new SplittableRandom(~seed);
    network = new SimulatedNetwork(time, seed, observer);
  }

  /** Starts all servers with empty logs. */
  void launch() throws IOException {
    for (NodeId id : voters()) {
      servers.put(id, new GrayServer(this, id, MemoryLogStorage.create(), groups));
    }
  }

  /** Launches the servers, and waits until they are ready. */
  void start() throws IOException {
    launch();
    await("form", () -> probe().areAllReady());
    if (shape.leaders() == Leaders.PREFERRED) {
      NodeId first = voters().get(0);
      inEachGroup(
          "set a priority",
          group -> server(first).node(group).change(change -> change.priority(first, 10)));
    }
  }

  /** Moves the leaders to the servers that the plan names. */
  void placeLeaders() {
    inEachGroup("transfer a leadership", group -> {
      NodeId id = voters().get(shape.leaders() == Leaders.SPREAD ? group % shape.servers() : 0);
      return server(id).node(group).transferLeadership(id);
    });
  }

  private void inEachGroup(String what, IntFunction<CompletableFuture<?>> request) {
    CompletableFuture<?> all = CompletableFuture.allOf(
        IntStream.range(0, groups).mapToObj(request).toArray(CompletableFuture<?>[]::new));
    await(what, all::isDone);
    all.join();
  }

  void await(String what, BooleanSupplier condition) {
    long limit = time.now() + 2 * setup.config().requestTimeout().toNanos();
    while (!condition.getAsBoolean()) {
      if (time.now() >= limit) {
        throw new IllegalStateException("the healthy cluster does not " + what);
      }
      runFor(STEP_NANOS);
    }
  }

  /** Begins a fault that lasts until this time, and returns the sick servers. */
  List<NodeId> plant(GrayFault fault, long until) throws IOException {
    List<NodeId> sick = switch (fault.target()) {
      case LEADER -> voters().subList(0, 1);
      case FOLLOWER -> voters().subList(2, 3);
      case ALL -> voters();
    };
    sick.forEach(id -> server(id).plant(fault, until));
    if (fault.kind() == GrayFault.Kind.MISSING_SEED) {
      groups++;
      for (GrayServer server : answering()) {
        server.startNextGroup();
      }
    }
    return sick;
  }

  /** Ends all faults, and starts the server that is down. */
  void heal() throws IOException {
    network.mend();
    for (GrayServer server : List.copyOf(servers.values())) {
      server.heal();
      if (!server.answers()) {
        server.close();
        servers.put(server.id(), new GrayServer(this, server.id(), server.log(), groups));
      }
    }
  }

  Probe probe() {
    Map<NodeId, Report> reports = new TreeMap<>();
    answering().forEach(server -> reports.put(server.id(), server.report()));
    return new Probe(time.now(), reports);
  }

  void runFor(long nanos) {
    long limit = time.now() + nanos;
    while (time.step(limit)) {
      // Each step runs one event.
    }
  }

  List<GrayServer> answering() {
    return servers.values().stream().filter(GrayServer::answers).toList();
  }

  GrayServer server(NodeId id) {
    return Objects.requireNonNull(servers.get(id));
  }

  List<NodeId> voters() {
    return IntStream.rangeClosed(1, shape.servers()).mapToObj(Settings::server).toList();
  }

  GrayServer.Setup setup() {
    return setup;
  }

  VirtualTime time() {
    return time;
  }

  SimulatedNetwork network() {
    return network;
  }

  SplittableRandom newRandom() {
    return random.split();
  }

  @Override
  public void close() {
    servers.values().forEach(GrayServer::close);
  }
}
