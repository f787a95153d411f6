// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.engine.Usage;
import io.quorate.benchmark.host.Host;
import io.quorate.benchmark.host.HostSettings;
import io.quorate.benchmark.host.Library;
import io.quorate.benchmark.host.Scenario;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
  private final List<TcpProxy> links = new ArrayList<>();
  private @Nullable Pause pause;

  /** Starts the processes. */
  public Cluster(Candidate candidate, Launcher launcher) throws IOException {
    this.candidate = candidate;
    this.directory = launcher.newDirectory();
    this.launcher = launcher;
    reservePorts(Scenario.SERVERS);
    try {
      startLinks();
      startProcesses();
    } catch (IOException | RuntimeException e) {
      kill();
      throw e;
    }
  }

  /** Runs the links in this process, so that their CPU time does not count for the candidate. */
  private void startLinks() throws IOException {
    for (int server = 0; candidate.scenario().hasProxies() && server < Scenario.SERVERS; server++) {
      HostSettings settings = settings(server);
      links.add(new TcpProxy(settings.secondPort(server))
          .target(settings.port(server))
          .roundTrip(Duration.ofMillis(candidate.scenario().roundTripMillis()))
          .mayStayIdle());
    }
  }

  private void startProcesses() throws IOException {
    if (candidate.scenario().hasTls()) {
      Certificates.writeTo(directory);
    }
    boolean startsInTurn = candidate.library() == Library.JGROUPS_RAFT;
    for (int server = 0; server < Scenario.SERVERS; server++) {
      servers.add(launcher.start(candidate, settings(server)));
      if (startsInTurn) {
        // Members that start together may form separate views, which take up to 30 s to merge.
        servers.get(server).awaitStart();
      }
    }
    servers.forEach(ChildJvm::awaitStart);
  }

  private void reservePorts(int count) {
    Stream.generate(() ->
            candidate.library() == Library.AERON ? UdpPorts.reserve() : LoopbackPorts.reserve())
        .limit((long) count * HostSettings.PORTS_OF_SERVER)
        .forEach(ports::add);
  }

  /** Returns the settings of a further server, which is no member yet. */
  HostSettings newServer() {
    reservePorts(1);
    return settings(ports.size() / HostSettings.PORTS_OF_SERVER - 1);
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
    servers.set(number, start(settings(number)));
  }

  List<ChildJvm<Host>> servers() {
    return List.copyOf(servers);
  }

  Path directoryOf(ChildJvm<Host> server) {
    return settings(HostSettings.CLIENT).directory(servers.indexOf(server));
  }

  HostSettings settings(int server) {
    return new HostSettings(
        candidate.library(),
        candidate.scenario(),
        directory.toString(),
        List.copyOf(ports),
        server);
  }

  public Candidate candidate() {
    return candidate;
  }

  List<Long> pids() {
    return servers.stream().map(ChildJvm::pid).toList();
  }

  public Usage usage() {
    return servers.stream()
        .map(process -> process.call(host -> Usage.ofThisProcess()))
        .reduce(Usage.NOTHING, Usage::plus);
  }

  /** Returns how often the servers have synced their logs. */
  long syncs() {
    return servers.stream().mapToLong(server -> server.call(Host::syncs)).sum();
  }

  /** Ends the pause that {@link #endTurn} may have begun, and lets the timers catch up. */
  public void beginTurn() throws IOException, InterruptedException {
    if (pause != null) {
      pause.close();
      pause = null;
      awaitQuiet();
    }
    setResting(false);
  }

  private void setResting(boolean isResting) {
    servers.forEach(server -> Steps.tell(server, host -> host.setResting(isResting)));
  }

  /** Returns the number of bytes that all links have carried. */
  long carried() {
    return links.stream().mapToLong(TcpProxy::bytes).sum();
  }

  /** Fails unless each link of Quorate has carried this many bytes since the previous call. */
  void requireCarried(long bytes) {
    // A peer may use one connection in both directions.
    if (candidate.library() == Library.QUORATE) {
      links.forEach(link -> link.requireCarried(bytes));
    }
  }

  /** Waits until each server has its role, and returns the processes that generate the load. */
  public Generators awaitReady() throws InterruptedException {
    long deadline = System.nanoTime() + READY_LIMIT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      Map<Host.State, List<ChildJvm<Host>>> states =
          servers.stream().collect(Collectors.groupingBy(process -> process.call(Host::state)));
      List<ChildJvm<Host>> generators = states.get(Host.State.TAKES_LOAD);
      if (generators != null && !states.containsKey(Host.State.NOT_READY)) {
        return new Generators(generators, servers());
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
    setResting(true);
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

  /** Ends processes that may not answer any more. */
  public void kill() throws IOException {
    servers.forEach(ChildJvm::kill);
    stop();
  }

  /** Lets the processes exit, so that a profiler can write its file. */
  public void stop() throws IOException {
    if (pause != null) {
      pause.close();
    }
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
