// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.fleet;

import static java.util.Objects.requireNonNull;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.engine.Workspace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The processes of three servers and of their clients. */
final class Fleet implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int INSTANCES_IN_PROCESS = 175;

  private final Registry registry;
  private final List<ChildJvm<?>> children = new ArrayList<>();
  private final Map<Integer, ChildJvm<Registry.Server>> servers = new HashMap<>();
  private final List<ChildJvm<Instances>> clients = new ArrayList<>();
  private final Set<String> removed = new HashSet<>();
  private final Workspace workspace;
  private Duration cpuOfStopped = Duration.ZERO;
  private int instances;
  private int settings;

  Fleet(Registry registry, Path parent) throws IOException {
    this.registry = registry;
    workspace = new Workspace(parent, () -> children.forEach(ChildJvm::kill));
  }

  /** Starts these servers, and waits until all running ones are ready. */
  void startServers(int... numbers) throws IOException, InterruptedException {
    Registry shipped = registry;
    for (int number : numbers) {
      String directory = workspace.directory().resolve("n" + number).toString();
      workspace.start(() -> servers.put(
          number,
          launch(
              "server " + number,
              List.of(),
              () -> shipped.startServer(number, Path.of(directory)))));
    }
    await(
        () -> servers.values().stream().allMatch(server -> server.call(Registry.Server::isReady)),
        () -> "a server is not ready");
  }

  void killServer(int number) {
    takeServer(number).kill();
  }

  void stopServer(int number) {
    takeServer(number).close();
  }

  private ChildJvm<?> takeServer(int number) {
    ChildJvm<Registry.Server> server = requireNonNull(servers.remove(number));
    removed.addAll(server.call(Registry.Server::takeRemoved));
    cpuOfStopped = cpuOfStopped.plus(cpuOf(server));
    return server;
  }

  /** Returns the CPU time of all servers so far, including the starts of their JVMs. */
  Duration serverCpu() {
    return servers.values().stream().map(Fleet::cpuOf).reduce(cpuOfStopped, Duration::plus);
  }

  private static Duration cpuOf(ChildJvm<?> child) {
    return ProcessHandle.of(child.pid())
        .flatMap(process -> process.info().totalCpuDuration())
        .orElseThrow();
  }

  void startInstances(int count) throws IOException {
    Registry shipped = registry;
    // Real clients have their own machines, so these leave the cores to the servers' compilers.
    List<String> options = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    while (clients.size() * INSTANCES_IN_PROCESS < count) {
      workspace.start(
          () -> clients.add(launch("a process of clients", options, () -> new Instances(shipped))));
    }
    while (instances < count) {
      addInstance();
    }
  }

  int instances() {
    return instances;
  }

  List<Long> clientPids() {
    return clients.stream().map(ChildJvm::pid).toList();
  }

  void addInstance() {
    String name = "instance-" + instances;
    clients.get(instances++ % clients.size()).call(process -> process.add(name));
  }

  /** Changes the setting, and waits until all instances have it, are connected and are listed. */
  void awaitCurrent() throws InterruptedException {
    String setting = Integer.toString(++settings);
    await(
        () -> clients.get(0).call(process -> process.publish(setting)), () -> "no write succeeds");
    await(
        () -> countStale(setting) == 0 && countRegistered() == instances,
        () -> "of " + instances + " instances, " + countStale(setting) + " are stale and "
            + countRegistered() + " are listed");
  }

  private long countStale(String setting) {
    return clients.stream()
        .mapToLong(child -> child.call(process -> process.countStale(setting)))
        .sum();
  }

  private int countRegistered() {
    return clients.stream()
        .mapToInt(child -> child.call(Instances::countRegistered))
        .min()
        .orElseThrow();
  }

  /** Returns how many instances any observer has seen removed since the last call. */
  long takeRemovals() {
    clients.forEach(child -> removed.addAll(child.call(Instances::takeRemoved)));
    servers.values().forEach(child -> removed.addAll(child.call(Registry.Server::takeRemoved)));
    int count = removed.size();
    removed.clear();
    return count;
  }

  private <H> ChildJvm<H> launch(String name, List<String> ownOptions, ChildJvm.Start<H> start)
      throws IOException {
    String level = "org.slf4j.simpleLogger.defaultLogLevel";
    List<String> options = new ArrayList<>(ownOptions);
    options.addAll(List.of(
        "-Xmx1g",
        "-XX:+DisplayVMOutputToStderr",
        "-Djava.net.preferIPv4Stack=true",
        "-D" + level + "=" + System.getProperty(level, "off")));
    ChildJvm<H> child = new ChildJvm<>(name, options, registry.classPath(), start);
    children.add(child);
    return child;
  }

  private static void await(BooleanSupplier condition, Supplier<String> problem)
      throws InterruptedException {
    if (!holdsInTime(condition)) {
      throw new IllegalStateException("after " + TIMEOUT.toSeconds() + " s, " + problem.get());
    }
  }

  static boolean holdsInTime(BooleanSupplier condition) throws InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      Thread.sleep(100);
    }
    return true;
  }

  @Override
  public void close() {
    workspace.close();
  }
}
