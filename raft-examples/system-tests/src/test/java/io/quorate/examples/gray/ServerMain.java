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
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A server with its own callers. It uses only the API of preview 5, so it runs on those jars too.
 */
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
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return entry.index();
  }

  private synchronized void delayCommands(long millis) {
    delayMillis = millis;
    notifyAll();
  }

  /**
   * Takes the id, the directory, the addresses for servers and for clients, and the proxies to the
   * other servers. Each line of the input has the delays of a write and of a command in
   * milliseconds. The process ends with its input.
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
    RaftNode<String, Long> node = server
        .node(0, machine, Codec.utf8())
        .clients(Codec.int64())
        .query(Recorder.READ, () -> 0L)
        .bootstrap(
            Stream.concat(Stream.of(self), proxies.keySet().stream()).sorted().toList())
        .start();
    Recorder.startLoad(node::propose, () -> node.read(() -> 0L));
    Recorder.repeat(500, () -> report(server.health(), node));

    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] delays = line.split(" ", -1);
      storage.delayWrites(Long.parseLong(delays[0]));
      machine.delayCommands(Long.parseLong(delays[1]));
    }
    Runtime.getRuntime().halt(0);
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
