// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.gray.Records.Report;
import io.quorate.examples.torture.BypassAlarm;
import io.quorate.examples.torture.Network;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.ChildProcess;
import io.quorate.fixtures.Jvm;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The processes of one row: three servers behind proxies, and the outsider, whose links stay
 * intact.
 */
final class Cluster {
  static final String NAME = "gray";
  static final List<String> SERVERS = List.of("n1", "n2", "n3");
  static final String OUTSIDER = "outsider";

  private final Row row;
  private final Path directory;
  private final Network network = new Network(SERVERS);
  private final Map<String, ChildProcess> processes = new TreeMap<>();
  private final List<AutoCloseable> faults = new ArrayList<>();
  private List<String> sick = List.of();
  private long faultMillis;

  Cluster(Row row, Path parent) throws IOException {
    this.row = row;
    this.directory = Files.createDirectories(parent.resolve(row.toString().replace(':', '-')));
  }

  void start(Jvm jvm) throws IOException {
    List<String> forClients = new ArrayList<>();
    for (String server : SERVERS) {
      int port = LoopbackPorts.reserve();
      String address = LoopbackPorts.reserveAddress();
      forClients.add(address);
      network.to(server).forEach(link -> link.target(port));
      String proxies = network.from(server).entrySet().stream()
          .map(link -> link.getKey() + "=" + link.getValue().address())
          .collect(Collectors.joining(","));
      Path data = directory.resolve("data").resolve(server);
      start(
          server,
          jvm.running(ServerMain.class, server, data, "127.0.0.1:" + port, address, proxies, row));
    }
    // The page ends if no server answers at its start.
    processes
        .values()
        .forEach(server -> Await.until(this::toString, () -> !server.output().isEmpty()));
    start(
        OUTSIDER,
        jvm.running(
            OutsiderMain.class,
            String.join(",", forClients),
            LoopbackPorts.reserve(),
            row.timeout()));
  }

  private void start(String name, ProcessBuilder command) throws IOException {
    command.redirectError(directory.resolve(name + ".log").toFile());
    processes.put(name, ChildProcess.start(command, directory.resolve(name + ".tsv")));
  }

  /** Waits until all callers are served and all reports are good. Returns the leader. */
  String awaitHealthy() throws InterruptedException {
    long since = now();
    while (true) {
      Thread.sleep(500); // Await would parse the output so often that it slowed the servers down.
      Map<String, Records> all = records();
      Records outsider = requireNonNull(all.get(OUTSIDER));
      List<String> leaders =
          SERVERS.stream().map(all::get).map(Cluster::leaderIfReady).distinct().toList();
      if (leaders.size() == 1
          && !leaders.get(0).isEmpty()
          && !row.isWitness(leaders.get(0))
          && all.keySet().stream()
              .filter(name -> !row.isWitness(name))
              .map(all::get)
              .allMatch(one -> one.sentBetween(since, Records.NEVER)
                  .anyMatch(request -> request.isCommand() && request.isSuccess()))
          && Stream.of(outsider.status(), outsider.page())
              .allMatch(claims -> claims.stream()
                  .anyMatch(claim -> claim.at() >= since && claim.promisesSpare()))) {
        return leaders.get(0);
      }
      if (now() - since > Await.LIMIT.toMillis()) {
        throw new AssertionError("not healthy without a fault: " + this);
      }
    }
  }

  private static String leaderIfReady(Records server) {
    return server.reports().stream()
        .reduce((earlier, later) -> later)
        .filter(Report::isReady)
        .map(Report::leader)
        .orElse("");
  }

  void plantFault() throws IOException, InterruptedException {
    sick = row.sickAmong(SERVERS, awaitHealthy());
    for (String server : sick) {
      faults.add(row.fault()
          .plant(
              requireNonNull(processes.get(server)),
              List.copyOf(network.from(server).values()),
              network.to(server)));
    }
    faultMillis = System.currentTimeMillis();
    Files.writeString(directory.resolve("fault.txt"), faultMillis + " " + sick + "\n");
  }

  /**
   * Judges the fault up to this time, as soon as the outcomes and reports of that time are known.
   */
  Judgement judge(long until) throws IOException, InterruptedException {
    Thread.sleep(Math.max(0, until - now()));
    Judgement judgement;
    do {
      Thread.sleep(1_000);
      judgement = new Judgement(row, sick, records(), until);
    } while (!judgement.isComplete() && now() < until + Judgement.REQUEST_TIMEOUT + 1_000);
    BypassAlarm.requireNone(directory);
    return judgement;
  }

  void endFault() throws Exception {
    while (!faults.isEmpty()) {
      faults.remove(0).close();
    }
  }

  private long now() {
    return System.currentTimeMillis() - faultMillis;
  }

  private Map<String, Records> records() {
    Map<String, Records> all = new TreeMap<>();
    processes.forEach((name, process) -> {
      assertThat(process.isAlive()).as("%s runs: %s", name, this).isTrue();
      all.put(name, Records.parse(process.output(), faultMillis));
    });
    return all;
  }

  void close() {
    try (network) {
      endFault();
    } catch (Exception e) {
      System.out.println("a process ended before its fault: " + e); // The row has failed already.
    } finally {
      processes.values().forEach(ChildProcess::close);
    }
  }

  @Override
  public String toString() {
    return "-Dgray.rows=" + row + ", with the logs in " + directory;
  }
}
