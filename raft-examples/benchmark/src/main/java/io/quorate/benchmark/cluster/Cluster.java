// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.host.Host;
import io.quorate.benchmark.host.HostSettings;
import io.quorate.benchmark.host.Library;
import io.quorate.benchmark.host.Scenario;
import io.quorate.examples.bench.engine.ChildJvm;
import io.quorate.examples.bench.engine.Usage;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The running processes of a candidate. After a failure, the {@link Launcher} kills them. */
public final class Cluster {
  private static final Duration READY_LIMIT = Duration.ofSeconds(90);
  private static final Duration SETTLE_LIMIT = Duration.ofSeconds(10);
  private static final long POLL_MILLIS = 100;
  private static final double QUIET_CORES = 0.25;

  private final Candidate candidate;
  private final Launcher launcher;
  private final Path directory;
  private final List<Integer> ports = new ArrayList<>();
  private final List<ChildJvm<Host>> servers = new ArrayList<>();
  private final List<ChildJvm<Host>> clients = new ArrayList<>();
  private final List<TcpProxy> links = new ArrayList<>();
  private @Nullable Pause pause;

  /** Starts the processes. */
  public Cluster(Candidate candidate, Launcher launcher) throws IOException {
    this.candidate = candidate;
    this.directory = launcher.newDirectory();
    this.launcher = launcher;
    reservePorts(Scenario.SERVERS);
    List<Integer> all = IntStream.range(0, Scenario.SERVERS).boxed().toList();
    if (candidate.scenario() == Scenario.LONG_LINK) {
      // The links run in this process, so their CPU time does not count for the candidate.
      HostSettings settings = settings(all);
      Duration roundTrip = Duration.ofMillis(Scenario.ROUND_TRIP_MILLIS);
      for (int server : all) {
        links.add(new TcpProxy(settings.secondPort(server))
            .target(settings.port(server))
            .roundTrip(roundTrip));
      }
    }
    List<List<Integer>> processes = candidate.scenario() == Scenario.ONE_JVM
        ? List.of(all)
        : all.stream().map(List::of).toList();
    for (List<Integer> numbers : processes) {
      servers.add(launcher.start(candidate, settings(numbers)));
      if (candidate.library().isJGroups()) {
        // Members that start together may form separate views, which take up to 30 s to merge.
        servers.get(servers.size() - 1).awaitStart();
      }
    }
    if (!candidate.library().isJGroups()) {
      servers.forEach(ChildJvm::awaitStart);
    }
    if (candidate.scenario().clients() > 0) {
      clients.add(launcher.start(candidate, settings(List.of())));
      clients.forEach(ChildJvm::awaitStart);
    }
  }

  private void reservePorts(int count) {
    Stream.generate(LoopbackPorts::reserve)
        .limit((long) count * HostSettings.PORTS_OF_SERVER)
        .forEach(ports::add);
  }

  /** Returns the settings of a further server, which is no member yet. */
  HostSettings newServer() {
    reservePorts(1);
    return settings(List.of(ports.size() / HostSettings.PORTS_OF_SERVER - 1));
  }

  /** Starts a further process, which the caller ends. */
  ChildJvm<Host> start(HostSettings settings) throws IOException {
    ChildJvm<Host> process = launcher.start(candidate, settings);
    process.awaitStart();
    return process;
  }

  /** Starts a killed server again, with its data. */
  void restart(ChildJvm<Host> server) throws IOException {
    int number = servers.indexOf(server);
    servers.set(number, start(settings(List.of(number))));
  }

  List<ChildJvm<Host>> servers() {
    return List.copyOf(servers);
  }

  Path directoryOf(ChildJvm<Host> server) {
    return settings(List.of()).directory(servers.indexOf(server));
  }

  HostSettings settings(List<Integer> numbers) {
    return new HostSettings(
        candidate.library(),
        candidate.scenario(),
        directory.toString(),
        List.copyOf(ports),
        numbers);
  }

  public Candidate candidate() {
    return candidate;
  }

  private List<ChildJvm<Host>> processes() {
    return Stream.concat(servers.stream(), clients.stream()).toList();
  }

  List<Long> serverPids() {
    return servers.stream().map(ChildJvm::pid).toList();
  }

  List<Long> pids() {
    return processes().stream().map(ChildJvm::pid).toList();
  }

  Usage serverUsage() {
    return usage(servers);
  }

  Usage clientUsage() {
    return usage(clients);
  }

  public Usage usage() {
    return usage(processes());
  }

  private static Usage usage(List<ChildJvm<Host>> processes) {
    return processes.stream()
        .map(process -> process.call(host -> Usage.ofThisProcess()))
        .reduce(Usage.NOTHING, Usage::plus);
  }

  /** Returns the number of snapshots that the servers have written. */
  long snapshots() {
    return servers.stream().mapToLong(server -> server.call(Host::snapshots)).sum();
  }

  /** Returns how often the servers have synced their logs. */
  long syncs() {
    return servers.stream().mapToLong(server -> server.call(Host::syncs)).sum();
  }

  /** Ends the pause that {@link #endTurn} may have begun, and lets the timers catch up. */
  void beginTurn() throws IOException, InterruptedException {
    if (pause != null) {
      pause.close();
      pause = null;
      awaitQuiet();
    }
  }

  /** Returns the number of bytes that all links have carried. */
  long carried() {
    return links.stream().mapToLong(TcpProxy::bytes).sum();
  }

  /** Fails unless each link has carried this many bytes since the previous call. */
  void requireCarried(long bytes) {
    links.forEach(link -> link.requireCarried(bytes));
  }

  /** Waits until each server has its role, and returns the processes that generate the load. */
  public Generators awaitReady() throws InterruptedException {
    long deadline = System.nanoTime() + READY_LIMIT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      Map<Host.State, List<ChildJvm<Host>>> states =
          processes().stream().collect(Collectors.groupingBy(process -> process.call(Host::state)));
      List<ChildJvm<Host>> generators = states.get(Host.State.TAKES_LOAD);
      if (generators != null && !states.containsKey(Host.State.NOT_READY)) {
        return new Generators(generators, serverPids());
      }
      Thread.sleep(POLL_MILLIS);
    }
    throw new IllegalStateException(
        candidate.name() + " has no leader after " + READY_LIMIT.toSeconds() + " s");
  }

  /**
   * Waits until compaction, snapshots and write-back have ended, so that they do not slow down the
   * next candidate. Returns false if the processes are still busy at the time limit.
   */
  public boolean endTurn() throws IOException, InterruptedException {
    boolean isQuiet = awaitQuiet();
    if (new ProcessBuilder("sync", "-f", directory.toString())
            .inheritIO()
            .start()
            .waitFor()
        != 0) {
      throw new IOException("cannot sync the file system of " + directory);
    }
    if (candidate.library() == Library.SOFA_JRAFT && candidate.scenario() != Scenario.FAILOVER) {
      // Its timers tick each millisecond, which would take a part of a core from the others.
      pause = new Pause(pids());
    }
    return isQuiet;
  }

  /** Lets the processes exit, so that a profiler can write its file. */
  public void stop() throws IOException {
    if (pause != null) {
      pause.close();
    }
    clients.forEach(ChildJvm::close);
    servers.forEach(ChildJvm::close);
    for (TcpProxy link : links) {
      link.close();
    }
  }

  boolean awaitQuiet() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + SETTLE_LIMIT.toNanos();
    boolean isQuiet;
    do {
      isQuiet = staysQuiet();
    } while (!isQuiet && System.nanoTime() - deadline < 0);
    return isQuiet;
  }

  private boolean staysQuiet() throws IOException, InterruptedException {
    long cpu = Proc.cpuMillis(pids());
    long written = Proc.writtenBytes(pids());
    Thread.sleep(POLL_MILLIS);
    return Proc.cpuMillis(pids()) - cpu < QUIET_CORES * POLL_MILLIS
        && Proc.writtenBytes(pids()) == written;
  }
}
