// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.fixtures.proxy.TcpProxy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Causes faults of processes, links, disks and clocks, one after the other. It repairs each of
 * them, but a clock stays wrong during the next faults.
 */
final class FaultInjector implements Runnable {
  private static final long LONGEST_FAULT_MILLIS = 4_000;
  private static final long LONGEST_PAUSE_MILLIS = 6_000;
  private static final long BLOCKED_DISK_MILLIS = 60_000;

  /** A server that has restarted can tell so large an error from the time that it was down. */
  private static final long CLOCK_ERROR_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private final Cluster cluster;
  private final CountDownLatch end;
  private final Report report;
  private final Random plan;

  /** The only server whose clock differs from the others, so that it is always a minority. */
  private final Server withWrongClock;

  private long clockErrorMillis;

  /**
   * Creates an injector whose faults depend on the seed. The servers that have these faults also
   * depend on the present leader.
   *
   * @param end latch that opens at the end of the run
   */
  FaultInjector(Cluster cluster, CountDownLatch end, Report report, long seed) {
    this.cluster = cluster;
    this.end = end;
    this.report = report;
    this.plan = new Random(seed);
    this.withWrongClock = cluster.anyMember(plan);
  }

  @Override
  public void run() {
    try {
      while (!end.await(plan.nextLong(LONGEST_PAUSE_MILLIS), TimeUnit.MILLISECONDS)) {
        int fault = plan.nextInt(18);
        long millis = 200 + plan.nextLong(LONGEST_FAULT_MILLIS);
        Random details = new Random(plan.nextLong());
        cause(fault, millis, details);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      report.problem("the fault injector failed: " + e);
    }
  }

  private void cause(int fault, long millis, Random details)
      throws IOException, InterruptedException {
    List<Server> targets = targets(details);
    switch (fault) {
      case 0, 1 -> kill(targets, millis);
      case 2, 3 -> pause(targets, millis);
      case 4 -> breakLinks("servers cut off", links(targets, Server::links), millis, details);
      case 5 ->
        breakLinks("outgoing links broken", links(targets, Server::outgoing), millis, details);
      case 6 ->
        breakLinks("incoming links broken", links(targets, Server::incoming), millis, details);
      case 7 -> breakLinks("some links broken", someLinks(details), millis, details);
      case 8 -> resetConnections(millis, details);
      case 9 -> slowDisks("slow disks", targets, 5 + details.nextInt(200), millis);
      case 10 -> slowDisks("blocked disks", targets, BLOCKED_DISK_MILLIS, millis);
      case 11 -> failDisks(targets, millis);
      case 12 -> fillDisk(millis);
      case 13 -> setClock(details.nextInt(3) * CLOCK_ERROR_MILLIS);
      case 14, 15 -> cutLeaderBesideSlowClock(millis, details);
      default -> moveAllClocks(details.nextLong(-5_000, 20_000));
    }
  }

  /** Returns a leader, a random member, a majority or all members. */
  private List<Server> targets(Random details) {
    List<Server> members = cluster.members();
    Server one = members.get(details.nextInt(members.size()));
    int dice = details.nextInt(10);
    if (dice < 5) {
      return List.of(cluster
          .leader(Group.draw(details))
          .map(leader -> cluster.server(leader.server()))
          .orElse(one));
    } else if (dice < 8) {
      return List.of(one);
    }
    return dice < 9 ? members.subList(0, members.size() / 2 + 1) : members;
  }

  /** Reports a fault that has begun, and waits before its repair. */
  private void hold(String fault, Object targets, long millis) throws InterruptedException {
    report.fault(fault, targets + " for " + millis + " ms");
    if (end.await(millis, TimeUnit.MILLISECONDS)) {
      report.note("the run ends during this fault");
    }
  }

  private void kill(List<Server> targets, long millis) throws IOException, InterruptedException {
    for (Server server : targets) {
      server.kill();
    }
    hold("kill -9", targets, millis);
    for (Server server : targets) {
      server.start();
    }
  }

  private void pause(List<Server> targets, long millis) throws IOException {
    report.fault("SIGSTOP", targets + " for " + millis + " ms");
    List<CompletableFuture<Void>> pauses = new ArrayList<>();
    for (Server server : targets) {
      pauses.add(server.pause(millis));
    }
    pauses.forEach(CompletableFuture::join);
  }

  private static List<TcpProxy> links(
      List<Server> servers, Function<Server, List<TcpProxy>> linksOf) {
    return servers.stream().flatMap(server -> linksOf.apply(server).stream()).toList();
  }

  private List<TcpProxy> someLinks(Random details) {
    return cluster.network().links().stream()
        .filter(link -> details.nextInt(3) == 0)
        .toList();
  }

  /** Cuts the links, or delays all their messages until the end of the fault. */
  private void breakLinks(String fault, List<TcpProxy> links, long millis, Random details)
      throws InterruptedException {
    TcpProxy.State state = details.nextBoolean() ? TcpProxy.State.CUT : TcpProxy.State.HELD;
    links.forEach(link -> link.set(state));
    hold(fault, links.size() + " links " + state, millis);
    links.forEach(link -> link.set(TcpProxy.State.OPEN));
  }

  private void resetConnections(long millis, Random details) throws InterruptedException {
    for (int resets = 0; resets < 5; resets++) {
      List<TcpProxy> links = someLinks(details);
      links.forEach(TcpProxy::reset);
      hold("connections reset", links.size() + " links", millis / 5);
    }
  }

  private void slowDisks(String fault, List<Server> targets, long delay, long millis)
      throws InterruptedException {
    targets.forEach(server -> server.tell("disk " + delay));
    hold(fault, targets + " by " + delay + " ms", millis);
    targets.forEach(server -> server.tell("disk 0"));
  }

  private void failDisks(List<Server> targets, long millis)
      throws IOException, InterruptedException {
    targets.forEach(Server::failDisk);
    hold("failed writes", targets, millis);
    for (Server server : targets) {
      server.kill(); // The server still runs if it has not written since the fault.
      server.start();
    }
  }

  private void setClock(long errorMillis) {
    report.fault("clock set", withWrongClock + " is wrong by " + errorMillis + " ms");
    withWrongClock.moveClock(errorMillis - clockErrorMillis);
    clockErrorMillis = errorMillis;
  }

  /** Leaves a bare majority with a slow clock and without the leader, for longer than a lease. */
  private void cutLeaderBesideSlowClock(long millis, Random details) throws InterruptedException {
    setClock(-CLOCK_ERROR_MILLIS);
    Optional<ServerStatus> leader = cluster.leader(Group.STRUCTURES);
    if (leader.isPresent() && leader.get().server().equals(withWrongClock.name())) {
      var _ = withWrongClock
          .ask("transfer " + Group.STRUCTURES)
          .completeOnTimeout("unknown no answer", 2, TimeUnit.SECONDS)
          .join();
      leader = cluster.awaitLeader(Group.STRUCTURES);
    }
    if (leader.isPresent()) {
      List<String> members = leader.get().members();
      List<Server> minority = Stream.concat(Stream.of(leader.get().server()), members.stream())
          .distinct()
          .map(cluster::server)
          .filter(server -> server != withWrongClock)
          .limit((members.size() - 1) / 2)
          .toList();
      List<TcpProxy> links = links(minority, Server::links);
      long longer = millis + 2 * StructureRequests.LEASE.toMillis();
      breakLinks("leader cut off, slow clock", links, longer, details);
    }
  }

  private void moveAllClocks(long millis) {
    report.fault("all clocks jump", "by " + millis + " ms");
    cluster.servers().forEach(server -> server.moveClock(millis));
  }

  private void fillDisk(long millis) throws IOException, InterruptedException {
    if (cluster.smallDisk().isEmpty()) {
      return;
    }
    SmallDisk disk = cluster.smallDisk().get();
    Server server = cluster.serverOnSmallDisk();
    server.setFullDisk(true);
    disk.fill();
    hold("full disk", server, millis);
    disk.free();
    server.kill(); // The server still runs if it has not written since the fault.
    server.setFullDisk(false);
    server.start();
  }
}
