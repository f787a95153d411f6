// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.fleet;

import io.quorate.benchmark.cluster.Machine;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * A benchmark of registered clients through a loss of the quorum and a rolling restart. It needs
 * Linux. The page on sizing explains the method.
 *
 * <pre>
 *   raft-examples/benchmark/run --help   # builds the jars
 *   java -cp 'raft-examples/benchmark/target/*:raft-examples/benchmark/target/lib/*' \
 *       io.quorate.benchmark.fleet.FleetBenchmark Quorate ZooKeeper
 * </pre>
 *
 * <p>The system properties {@code instances}, {@code lease} and {@code outage} change the defaults
 * of 700, 15 s and 20 s. The property {@code stages} replaces {@code calm,quorum,restart}. It also
 * takes a number, to which the fleet grows, {@code settle}, which waits until each instance is back
 * at one connection, and {@code idle}, which counts packets with {@code ss} for four leases. For
 * Quorate with mutual TLS, {@code tls} names a directory with the certificates' folders {@code n0},
 * {@code n1}, {@code n2} and {@code client}. To count or delay syncs, see
 * {@code src/main/c/syncs.c}.
 */
public final class FleetBenchmark {
  /** Connections of the servers to each other, of the observer, and of instances added later. */
  static final int OTHER_CONNECTIONS = 20;

  record Plan(int instances, Duration lease, Duration outage, List<String> stages) {}

  /**
   * The result of one stage.
   *
   * @param peak most connections of one server
   * @param connections those of each server at the end
   * @param untilCurrent time from the end of the fault until all instances are current
   */
  record Row(
      String stage,
      Duration length,
      long peak,
      List<Long> connections,
      long removals,
      Duration serverCpu,
      Duration untilCurrent) {}

  private interface Fault {
    void run() throws IOException, InterruptedException;
  }

  private final Fleet fleet;
  private final ConnectionCounter connections;
  private final Plan plan;

  private FleetBenchmark(Fleet fleet, ConnectionCounter connections, Plan plan) {
    this.fleet = fleet;
    this.connections = connections;
    this.plan = plan;
  }

  /** Runs the named services one after the other, and prints a table. */
  public static void main(String[] services) throws IOException, InterruptedException {
    Plan plan = new Plan(
        Integer.getInteger("instances", 700),
        Duration.ofSeconds(Long.getLong("lease", 15)),
        Duration.ofSeconds(Long.getLong("outage", 20)),
        List.of(System.getProperty("stages", "calm,quorum,restart").split(",", -1)));
    Path parent = Path.of("/var/tmp");
    System.out.println(plan + " on " + Machine.describe(parent));
    System.out.println(
        "| service | stage | most connections of a server | connections at the end | false removals | CPU time of the servers | all current after |");
    System.out.println("|---|---|---|---|---|---|---|");
    for (String service : services.length == 0 ? List.of("Quorate") : List.of(services)) {
      run(service, plan, parent, row -> print(service, row));
    }
  }

  static void run(String service, Plan plan, Path parent, Consumer<Row> results)
      throws IOException, InterruptedException {
    List<Integer> ports = reserve(Registry.SERVERS);
    Registry registry = switch (service) {
      case "Quorate" -> new QuorateRegistry(ports, plan.lease, System.getProperty("tls"));
      case "ZooKeeper" -> new ZooKeeperRegistry(ports, reserve(2 * Registry.SERVERS), plan.lease);
      default -> throw new IllegalArgumentException(service + " is not Quorate or ZooKeeper");
    };
    try (Fleet fleet = new Fleet(registry, parent);
        ConnectionCounter connections = new ConnectionCounter(ports)) {
      FleetBenchmark benchmark = new FleetBenchmark(fleet, connections, plan);
      fleet.startServers(0, 1, 2);
      results.accept(benchmark.measure("start", () -> fleet.startInstances(plan.instances)));
      for (String stage : plan.stages) {
        results.accept(benchmark.runStage(stage));
      }
    }
  }

  private Row runStage(String stage) throws IOException, InterruptedException {
    return switch (stage) {
      case "idle" -> idle();
      case "settle" -> settle();
      case "calm" -> measure("no fault", () -> {});
      case "quorum" -> measure("quorum loss", this::loseQuorum);
      case "restart" -> measure("rolling restart", this::restartInTurn);
      default -> measure("growth to " + stage, () -> fleet.startInstances(Integer.parseInt(stage)));
    };
  }

  private Row idle() throws IOException, InterruptedException {
    Usage before = Usage.of(fleet);
    Thread.sleep(plan.lease.toMillis() * 4);
    Usage after = Usage.of(fleet);
    return new Row(
        after.describeSince(before, fleet.instances()),
        Duration.ofNanos(after.nanos() - before.nanos()),
        connections.takePeak(),
        connections.count(),
        fleet.takeRemovals(),
        after.serverCpu().minus(before.serverCpu()),
        Duration.ZERO);
  }

  /**
   * Waits until each instance is back at one connection, or the time is up. After faults that
   * follow each other, a client keeps its connections for up to a minute.
   */
  private Row settle() throws InterruptedException {
    long begunAt = System.nanoTime();
    Duration cpuBefore = fleet.serverCpu();
    // One late request opens connections again, so the row needs the count that ends the wait.
    List<Long> latest = new ArrayList<>(connections.count());
    Fleet.holdsInTime(() -> {
      boolean wasSettled = isSettled(latest);
      Collections.copy(latest, connections.count());
      return wasSettled && isSettled(latest);
    });
    return row("settling", begunAt, cpuBefore, latest, Duration.ZERO);
  }

  private boolean isSettled(List<Long> counts) {
    return counts.stream().mapToLong(Long::longValue).sum()
        <= fleet.instances() + OTHER_CONNECTIONS;
  }

  private void loseQuorum() throws IOException, InterruptedException {
    fleet.killServer(1);
    fleet.killServer(2);
    Thread.sleep(plan.outage.toMillis());
    fleet.startServers(1, 2);
  }

  private void restartInTurn() throws IOException, InterruptedException {
    for (int server = 0; server < Registry.SERVERS; server++) {
      fleet.stopServer(server);
      fleet.startServers(server);
    }
  }

  private Row measure(String stage, Fault fault) throws IOException, InterruptedException {
    long begunAt = System.nanoTime();
    Duration cpuBefore = fleet.serverCpu();
    fault.run();
    long endedAt = System.nanoTime();
    fleet.addInstance();
    fleet.awaitCurrent();
    Duration untilCurrent = Duration.ofNanos(System.nanoTime() - endedAt);
    // A lease or a session that the fault has broken may expire only now.
    Thread.sleep(plan.lease.toMillis() * 5 / 4);
    return row(stage, begunAt, cpuBefore, connections.count(), untilCurrent);
  }

  private Row row(
      String stage, long begunAt, Duration cpuBefore, List<Long> counts, Duration untilCurrent) {
    return new Row(
        stage,
        Duration.ofNanos(System.nanoTime() - begunAt),
        connections.takePeak(),
        counts,
        fleet.takeRemovals(),
        fleet.serverCpu().minus(cpuBefore),
        untilCurrent);
  }

  private static List<Integer> reserve(int count) throws IOException {
    List<Integer> ports = new ArrayList<>();
    while (ports.size() < count) {
      ports.add(LoopbackPorts.reserve());
    }
    return ports;
  }

  private static void print(String service, Row row) {
    System.out.printf(
        Locale.ROOT,
        "| %s | %s | %d | %s | %d | %.1f s in %d s | %.1f s |%n",
        service,
        row.stage,
        row.peak,
        row.connections,
        row.removals,
        row.serverCpu.toMillis() / 1e3,
        row.length.toSeconds(),
        row.untilCurrent.toMillis() / 1e3);
  }
}
