// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import static java.util.Objects.requireNonNull;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.engine.Workspace;
import io.quorate.model.NodeId;
import io.quorate.structures.LockHandle;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * A benchmark of the time until listeners know of a killed instance, and of the log entries that
 * renew many handles. Three servers run in this process. It compares {@link System#nanoTime} of
 * several processes, so it needs Linux.
 *
 * <pre>
 *   raft-examples/benchmark/run --help   # builds the jars
 *   java -cp 'raft-examples/benchmark/target/*:raft-examples/benchmark/target/lib/*' \
 *       io.quorate.benchmark.DiscoveryCosts
 * </pre>
 */
public final class DiscoveryCosts implements AutoCloseable {
  private static final String CLUSTER = "discovery";
  private static final String MAP = "services";
  private static final String PREFIX = "billing/";
  private static final String LOG_LEVEL = "org.slf4j.simpleLogger.defaultLogLevel";
  private static final int ACQUIRED_AT_ONCE = 100;

  /** The time at which the last listener has known of a death. */
  record Notice(Duration afterKill, Duration afterServer) {}

  private record Client(List<String> servers, Duration lease)
      implements ChildJvm.Start<Structures> {
    @Override
    public Structures start() {
      return RemoteStructures.connect(
          CLUSTER, lease, client -> client.servers(servers.toArray(String[]::new)));
    }
  }

  /** The listeners of one process. */
  private static final class Listeners {
    private final BlockingQueue<Long> lastCalls = new LinkedBlockingQueue<>();
    private final AtomicInteger calls = new AtomicInteger();

    Listeners(Structures structures, int count) {
      for (int i = 0; i < count; i++) {
        structures
            .map(MAP)
            .addPrefixListener(PREFIX, (key, value) -> {
              if (calls.incrementAndGet() % count == 0) {
                lastCalls.add(System.nanoTime());
              }
            })
            .whenReady()
            .join();
      }
    }

    /** Returns the time at which all of them knew of the next change. */
    long awaitChange() throws InterruptedException {
      return requireNonNull(lastCalls.poll(2, TimeUnit.MINUTES), "a listener has missed a change");
    }
  }

  private final Map<NodeId, String> seeds = new TreeMap<>();
  private final List<Structures> servers = new ArrayList<>();
  private final List<ChildJvm<?>> children = new ArrayList<>();
  private final Workspace workspace;
  private final Duration lease;

  DiscoveryCosts(Path parent, Duration lease) throws IOException {
    this.lease = lease;
    workspace = new Workspace(parent, () -> {
      children.forEach(ChildJvm::kill);
      servers.forEach(Structures::close);
    });
    for (String name : List.of("n1", "n2", "n3")) {
      seeds.put(NodeId.of(name), "127.0.0.1:" + LoopbackPorts.reserve());
    }
    for (Map.Entry<NodeId, String> seed : seeds.entrySet()) {
      workspace.start(() -> startServer(seed.getKey(), seed.getValue()));
    }
  }

  /** Runs the benchmark with the default lease, and prints a line for each result. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    System.setProperty(LOG_LEVEL, "error");
    try (DiscoveryCosts costs = new DiscoveryCosts(Path.of("/var/tmp"), Duration.ofSeconds(15))) {
      for (Notice notice : costs.killInstances(5, 10, 100)) {
        System.out.printf(
            Locale.ROOT,
            "1,000 listeners in ten processes: %d ms after the kill, %d ms after one on a server%n",
            notice.afterKill().toMillis(),
            notice.afterServer().toMillis());
      }
      System.out.printf(
          Locale.ROOT, "10,000 handles: %.2f entries a second%n", costs.entriesPerSecond(10_000));
    }
  }

  private void startServer(NodeId id, String address) throws IOException {
    servers.add(Structures.builder()
        .clients()
        .start(node -> node.transport(
                NettyTransport.builder(CLUSTER, id).listen(address).build())
            .dataDirectory(workspace.directory().resolve(id.value()))
            .seeds(seeds)));
  }

  List<Notice> killInstances(int kills, int processes, int listenersOfEach)
      throws IOException, InterruptedException {
    Client client = client();
    Listeners onServer = new Listeners(servers.get(0), 1);
    List<ChildJvm<Listeners>> remote = new ArrayList<>();
    for (int i = 0; i < processes; i++) {
      remote.add(start(() -> new Listeners(client.start(), listenersOfEach)));
    }
    List<Notice> notices = new ArrayList<>();
    for (int kill = 0; kill < kills; kill++) {
      ChildJvm<Structures> instance = start(client);
      instance.call(DiscoveryCosts::register);
      var _ = awaitNotice(System.nanoTime(), onServer, remote);
      // Spreads the kills over the time between two renewals.
      Thread.sleep(lease.toMillis() / 4 * kill / kills);
      long killedAt = System.nanoTime();
      instance.kill();
      notices.add(awaitNotice(killedAt, onServer, remote));
    }
    remote.forEach(ChildJvm::kill);
    return notices;
  }

  private static boolean register(Structures instance) throws InterruptedException {
    instance.map(MAP).withOwner(instance.processLease()).set(PREFIX + "1", "address");
    return true;
  }

  private static Notice awaitNotice(
      long since, Listeners onServer, List<ChildJvm<Listeners>> remote)
      throws InterruptedException {
    long last = remote.stream()
        .mapToLong(process -> process.call(Listeners::awaitChange))
        .max()
        .orElseThrow();
    return new Notice(
        Duration.ofNanos(last - since), Duration.ofNanos(last - onServer.awaitChange()));
  }

  /** Counts the entries of two leases in which one client holds so many renewed handles. */
  double entriesPerSecond(int count) throws InterruptedException {
    try (Structures holder = client().start()) {
      List<LockHandle> handles = new ArrayList<>();
      while (handles.size() < count) {
        List<CompletableFuture<LockHandle>> asked = IntStream.range(handles.size(), count)
            .limit(ACQUIRED_AT_ONCE)
            .mapToObj(i -> holder.leasedLock("job " + i).withAutoRenewal().acquireAsync())
            .toList();
        asked.forEach(handle -> handles.add(handle.join()));
      }
      Thread.sleep(lease.toMillis() / 2);
      long before = commitIndex();
      Thread.sleep(2 * lease.toMillis());
      long entries = commitIndex() - before;
      if (!handles.stream().allMatch(LockHandle::isHeld)) {
        throw new IllegalStateException("a handle was lost");
      }
      return entries * 1000.0 / (2 * lease.toMillis());
    }
  }

  private long commitIndex() {
    return servers.get(0).node().status().commitIndex();
  }

  private Client client() {
    return new Client(List.copyOf(seeds.values()), lease);
  }

  private <H> ChildJvm<H> start(ChildJvm.Start<H> start) throws IOException {
    List<String> options = List.of("-Xmx96m", "-XX:+UseSerialGC", "-D" + LOG_LEVEL + "=error");
    ChildJvm<H> child = new ChildJvm<>("a client", options, ChildJvm.CLASS_PATH, start);
    workspace.start(() -> children.add(child));
    child.awaitStart();
    return child;
  }

  @Override
  public void close() {
    workspace.close();
  }
}
