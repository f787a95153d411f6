// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.StatePosition;
import io.quorate.examples.bench.engine.LoadLoop;
import io.quorate.examples.bench.engine.LoadResult;
import io.quorate.fixtures.Await;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** A server process of {@link DatabaseBench}. It answers each request with a line of numbers. */
final class MeasuredServer {
  /** Commands in a second of a steady load. A compacting server compacts its log as often. */
  static final int RATE = 2_000;

  /** Rate during a catch-up. At {@link #RATE}, three servers alone keep two cores busy. */
  private static final int LOW_RATE = 200;

  private static final int IN_FLIGHT = 256;
  private static final String VALUE = "x".repeat(256 - "PUT key100000 ".length());
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  enum Kind {
    SQLITE,
    SQLITE_SYNCED,
    SQLITE_WITHOUT_BATCHES,
    ROCKSDB,
    ROCKSDB_WITHOUT_COMPACTION
  }

  private final Path directory;
  private final RaftNode<List<Change>, String> node;
  private final ExecutorService executor = Executors.newCachedThreadPool();
  private final AtomicLong commands = new AtomicLong();
  private final AtomicLong captures = new AtomicLong();
  private final AtomicLong restores = new AtomicLong();
  private final AtomicLong peakHeap = new AtomicLong();
  private Future<Long> writer = CompletableFuture.completedFuture(0L);
  private volatile boolean isStopped;

  MeasuredServer(NodeId self, Path directory, String address, Kind kind, String seeds)
      throws IOException {
    this.directory = directory;
    SnapshotPolicy policy = switch (kind) {
      case SQLITE, SQLITE_SYNCED, SQLITE_WITHOUT_BATCHES -> SnapshotPolicy.DEFAULT;
      case ROCKSDB ->
        SnapshotPolicy.builder().everyEntries(RATE).trailingEntries(RATE / 2).build();
      case ROCKSDB_WITHOUT_COMPACTION -> SnapshotPolicy.ON_DEMAND;
    };
    node = RaftNode.builder(open(kind), Change.CODEC)
        .transport(NettyTransport.builder("store", self).listen(address).build())
        .dataDirectory(directory.resolve("raft"))
        .config(RaftConfig.builder()
            .snapshots(policy)
            .requestTimeout(PATIENCE)
            .electionTimers(self.value().equals("n1"))
            .build())
        .seeds(NodeAddress.parseSeeds(seeds))
        .start();
    var unused = Executors.newSingleThreadScheduledExecutor()
        .scheduleAtFixedRate(this::sampleHeap, 0, 20, TimeUnit.MILLISECONDS);
  }

  private ForwardingStore open(Kind kind) throws IOException {
    Path state = directory.resolve("state");
    return new ForwardingStore(
        kind.name().startsWith("SQLITE")
            ? new SqliteStore(state, kind != Kind.SQLITE)
            : new RocksStore(state)) {
      @Override
      public String apply(Entry<List<Change>> entry) {
        String result = super.apply(entry);
        if (kind == Kind.SQLITE_WITHOUT_BATCHES) {
          try {
            endBatch(StatePosition.ofIndex(entry.index()));
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        }
        return result;
      }

      @Override
      public Capture snapshot(StatePosition position) {
        captures.incrementAndGet();
        return super.snapshot(position);
      }

      @Override
      public void restore(InputStream in, StatePosition position) throws IOException {
        restores.incrementAndGet();
        super.restore(in, position);
      }
    };
  }

  private void sampleHeap() {
    peakHeap.accumulateAndGet(
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(), Math::max);
  }

  Object answer(String[] words) throws Exception {
    return switch (words[0]) {
      case "alone" -> alone(Duration.parse(words[1]));
      case "closed" -> closedLoop(Duration.parse(words[1]));
      case "steady" -> {
        long written = proc("io", "wchar:");
        long compactions = node.metrics().snapshots().count();
        long end = System.nanoTime() + Duration.parse(words[1]).toNanos();
        yield steady(RATE, () -> System.nanoTime() - end > 0) + " "
            + (proc("io", "wchar:") - written) + " "
            + (node.metrics().snapshots().count() - compactions);
      }
      case "blocked" -> {
        long millis = Duration.parse(words[1]).toMillis();
        var read = node.readOn(
            executor,
            () -> new CompletableFuture<Boolean>()
                .completeOnTimeout(true, millis, TimeUnit.MILLISECONDS)
                .join());
        long p99 = steady(RATE, read::isDone);
        read.join();
        yield p99;
      }
      case "add" ->
        writeUntilStop(node.change(change -> change.addLearner(NodeId.of(words[1]), words[2])));
      case "write" -> writeUntilStop(CompletableFuture.completedFuture(0));
      case "stop" -> {
        isStopped = true;
        yield writer.get();
      }
      case "remove" ->
        node.change(change -> change.remove(NodeId.of(words[1])))
            .thenApply(done -> 0)
            .join();
      case "read" -> {
        Await.until(node, () -> node.status().leader() != null);
        yield node.read(() -> 0).join();
      }
      case "usage" ->
        captures + " " + restores + " " + (peakHeap.get() >> 20) + " "
            + (proc("status", "VmHWM:") >> 10);
      default -> throw new IllegalArgumentException(words[0]);
    };
  }

  /** Writes beside a change until the request "stop", whose answer is the p99 of these writes. */
  private int writeUntilStop(CompletableFuture<?> change) {
    isStopped = false;
    writer = executor.submit(() -> {
      long p99 = steady(LOW_RATE, () -> isStopped || change.isCompletedExceptionally());
      change.join();
      return p99;
    });
    return 0;
  }

  /** Visits 100,000 keys in their order, which is the fastest case for SQLite alone. */
  private List<Change> nextCommand() {
    return List.of(Change.put("key" + (100_000 + commands.incrementAndGet() % 100_000), VALUE));
  }

  /** Returns the commands per second of a second store, without Raft. */
  private double alone(Duration time) throws Exception {
    SqliteStore store = new SqliteStore(directory.resolve("alone"), true);
    long index = 0;
    long begin = System.nanoTime();
    while (System.nanoTime() - begin < time.toNanos()) {
      for (int i = 0; i < IN_FLIGHT; i++) {
        store.apply(new Entry<>(++index, 1, nextCommand()));
      }
      store.endBatch(StatePosition.ofIndex(index));
    }
    double rate = index * 1e9 / (System.nanoTime() - begin);
    store.onClosed();
    return rate;
  }

  private double closedLoop(Duration time) throws InterruptedException {
    LoadLoop loop = LoadLoop.closed(bytes -> node.propose(nextCommand()), IN_FLIGHT, Long.BYTES);
    loop.run(time.dividedBy(8));
    loop.measure(time);
    LoadResult result = loop.finish();
    if (result.failed() > 0) {
      throw new IllegalStateException(result.firstFailure());
    }
    return result.rate();
  }

  /** Returns the p99 in microseconds at a fixed rate, from the time at which a command was due. */
  private long steady(int rate, Callable<Boolean> isDone) throws Exception {
    Histogram micros = new ConcurrentHistogram(3);
    List<CompletableFuture<Void>> all = new ArrayList<>();
    for (long next = System.nanoTime(); !isDone.call(); next += 1_000_000_000 / rate) {
      long due = next;
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      all.add(node.propose(nextCommand())
          .thenRun(() -> micros.recordValue((System.nanoTime() - due) / 1000)));
    }
    all.forEach(CompletableFuture::join);
    return micros.getValueAtPercentile(99);
  }

  private static long proc(String file, String name) throws IOException {
    return Files.readAllLines(Path.of("/proc/self", file)).stream()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }
}
