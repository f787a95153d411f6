// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static java.util.Objects.requireNonNull;

import io.quorate.fixtures.proxy.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Five servers. The first three start the cluster, and the other two wait to be added. */
final class Cluster implements AutoCloseable {
  private static final List<String> NAMES = List.of("n1", "n2", "n3", "n4", "n5");
  private static final List<String> FOUNDERS = NAMES.subList(0, 3);
  private static final String ON_SMALL_DISK = "n3";

  private final Map<String, Server> servers = new TreeMap<>();
  private final Path directory;
  private final Network network;
  private final Optional<SmallDisk> smallDisk;
  private volatile List<String> members = FOUNDERS;

  Cluster(Path directory, Settings settings, Report report)
      throws IOException, InterruptedException {
    this.directory = directory;
    smallDisk = SmallDisk.mount(directory.resolve(ON_SMALL_DISK));
    network = new Network(NAMES);
    for (String name : NAMES) {
      String founders = FOUNDERS.contains(name) ? String.join(",", FOUNDERS) : ServerMain.JOIN;
      servers.put(name, new Server(name, directory, network, founders, settings, report));
    }
  }

  List<Server> servers() {
    return List.copyOf(servers.values());
  }

  Server server(String name) {
    return requireNonNull(servers.get(name), name);
  }

  Network network() {
    return network;
  }

  /** Returns the disk that can be filled. It is missing if the test does not run as root. */
  Optional<SmallDisk> smallDisk() {
    return smallDisk;
  }

  /** Returns the server whose data is on the small disk. */
  Server serverOnSmallDisk() {
    return server(ON_SMALL_DISK);
  }

  /** Returns the members of the configuration that the last known leader of the store reported. */
  List<Server> members() {
    return members.stream().map(this::server).toList();
  }

  Server anyMember(Random random) {
    List<Server> present = members();
    return present.get(random.nextInt(present.size()));
  }

  void start() throws IOException {
    for (Server server : servers.values()) {
      server.start();
    }
  }

  /** Returns the status of each server that answers within a second. */
  List<ServerStatus> statuses(Group group) {
    List<CompletableFuture<String>> asked = servers.values().stream()
        .map(server -> server
            .ask("status " + group)
            .completeOnTimeout("refused no answer", 1, TimeUnit.SECONDS))
        .toList();
    return asked.stream()
        .map(CompletableFuture::join)
        .filter(answer -> answer.startsWith("ok "))
        .map(answer -> ServerStatus.parse(answer.substring(3)))
        .toList();
  }

  /** Returns the status of the leader with the highest term, if a leader answers. */
  Optional<ServerStatus> leader(Group group) {
    Optional<ServerStatus> leader = statuses(group).stream()
        .filter(ServerStatus::isLeader)
        .max(Comparator.comparingLong(ServerStatus::term));
    if (group == Group.STORE) {
      leader.ifPresent(status -> members = status.members());
    }
    return leader;
  }

  /** Waits up to five seconds for a leader and returns its status. */
  Optional<ServerStatus> awaitLeader(Group group) throws InterruptedException {
    Optional<ServerStatus> leader = leader(group);
    for (int attempt = 0; leader.isEmpty() && attempt < 50; attempt++) {
      Thread.sleep(100);
      leader = leader(group);
    }
    return leader;
  }

  /** Waits up to 20 seconds until all members answer. */
  void awaitAll() throws InterruptedException {
    for (int attempt = 0;
        attempt < 200 && statuses(Group.STORE).size() < servers.size();
        attempt++) {
      Thread.sleep(100);
    }
  }

  /** Repairs all links and disks, and starts the servers that do not run. */
  void heal() throws IOException {
    network.links().forEach(link -> link.set(TcpProxy.State.OPEN));
    for (Server server : servers.values()) {
      server.tell("disk 0");
      server.start();
    }
  }

  @Override
  public void close() throws IOException {
    try {
      for (Server server : servers.values()) {
        server.kill();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    network.close();
    if (smallDisk.isPresent()) {
      smallDisk.get().close();
    }
    BypassAlarm.requireNone(directory);
  }
}
