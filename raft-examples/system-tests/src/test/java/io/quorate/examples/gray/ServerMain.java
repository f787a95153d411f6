// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.Health;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.examples.torture.BypassAlarm;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.log.SegmentLog;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NettyTransportBuilder;
import io.quorate.transport.netty.NodeAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A server with its own callers. */
final class ServerMain implements StateMachine<String, Long> {
  private long delayMillis;

  @Override
  public synchronized Long apply(Entry<String> entry) {
    long start = System.nanoTime();
    try {
      for (long left = delayMillis; left > 0; ) {
        wait(left);
        left = delayMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return entry.index();
  }

  private synchronized void delayCommands(long millis) {
    delayMillis = millis;
    notifyAll();
  }

  /**
   * Takes the id, the directory, the addresses for servers and for clients, the proxies to the
   * other servers, and the row. Each line of the input has the delays of a write and of a command
   * in milliseconds. The process ends with its input.
   */
  public static void main(String[] args) throws IOException {
    NodeId self = NodeId.of(args[0]);
    Path directory = Path.of(args[1]);
    NettyTransportBuilder transport =
        NettyTransport.builder(Cluster.NAME, self).listen(args[2]).clients(args[3]);
    Map<NodeId, NodeAddress> proxies = new HashMap<>();
    NodeAddress.parseSeeds(args[4]).forEach((peer, address) -> {
      transport.peer(peer, address);
      proxies.put(peer, NodeAddress.of(address));
    });
    FaultyStorage storage = FaultyStorage.over(SegmentLog.open(directory.resolve("log")));
    RaftServer server = RaftServer.builder()
        .transport(transport.listener(new BypassAlarm(proxies, directory)).build())
        .storage(storage)
        .start();
    ServerMain machine = new ServerMain();
    Row row = Row.parse(args[5]).get(0);
    List<NodeId> voters =
        Stream.concat(Stream.of(self), proxies.keySet().stream()).sorted().toList();
    RaftNode<?, ?> node = row.isWitness(args[0])
        ? startWitnesses(server, voters, row)
        : machine.startWithLoad(server, voters, row);
    Recorder.repeat(500, () -> report(server.health(), node));

    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] delays = line.split(" ", -1);
      storage.delayWrites(Long.parseLong(delays[0]));
      machine.delayCommands(Long.parseLong(delays[1]));
    }
    Runtime.getRuntime().halt(0);
  }

  /** Starts all groups, and returns the node of the first one. */
  private static RaftNode<?, ?> startWitnesses(RaftServer server, List<NodeId> voters, Row row)
      throws IOException {
    List<RaftNode<?, ?>> nodes = new ArrayList<>();
    while (nodes.size() < row.groups()) {
      nodes.add(server.witness(nodes.size()).bootstrap(voters).start());
    }
    return nodes.get(0);
  }

  /** Does the same on a server with callers, which choose a group at random. */
  private RaftNode<?, ?> startWithLoad(RaftServer server, List<NodeId> voters, Row row)
      throws IOException {
    List<RaftNode<String, Long>> nodes = new ArrayList<>();
    while (nodes.size() < row.groups()) {
      nodes.add(server
          .node(nodes.size(), this, Codec.utf8())
          .clients(Codec.int64())
          .query(Recorder.READ, () -> 0L)
          .bootstrap(voters)
          .start());
    }
    SplittableRandom random = new SplittableRandom(nodes.get(0).id().value().hashCode());
    Recorder.startLoad(
        command -> nodes.get(random.nextInt(nodes.size())).propose(command, row.timeout()),
        () -> nodes.get(random.nextInt(nodes.size())).read(() -> 0L, row.timeout()));
    return nodes.get(0);
  }

  private static void report(Health health, RaftNode<?, ?> node) {
    String findings = health.findings().stream()
        .map(finding -> finding.kind() + ": " + finding)
        .collect(Collectors.joining(" "));
    Recorder.print(
        "health",
        health.ready(),
        Objects.toString(node.status().leader(), ""),
        findings,
        health.waitsFor());
  }
}
