// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.RaftConfig;
import io.quorate.examples.bench.engine.Figures;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import io.quorate.structures.FencedLock;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Measures the time from {@code unlock} until the next waiter has the lock, first alone and then
 * beside 100,000 watches of a map. One server runs in memory, so no disk hides a delay.
 */
public final class LockHandOverBench {
  private static final NodeId ID = NodeId.of("n1");
  private static final int WATCHES = 100_000;
  private static final int ROUNDS = 5;
  private static final int HAND_OVERS = 500;

  private LockHandOverBench() {}

  public static void main(String[] args) throws Exception {
    ExecutorService waiter = Executors.newSingleThreadExecutor();
    try (Structures structures = Structures.builder()
        .start(node -> node.config(
                RaftConfig.builder().maxPendingBytes(256 << 20).build())
            .transport(NettyTransport.builder("bench", ID).listen("127.0.0.1:0").build())
            .storage(MemoryLogStorage.create())
            .snapshots(MemorySnapshotStore.create())
            .bootstrap(List.of(ID)))) {
      run(structures, waiter);
    } finally {
      waiter.shutdownNow();
    }
  }

  private static void run(Structures structures, ExecutorService waiter) throws Exception {
    FencedLock lock = structures.lock("lock");
    ReplicatedMap<String> map = structures.map("others");
    for (int warmup = 0; warmup < 5; warmup++) {
      handOverMicros(lock, waiter);
    }
    long absent = map.getVersioned("key").version();
    double[] alone = new double[ROUNDS];
    double[] beside = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      alone[round] = handOverMicros(lock, waiter);
      List<CompletableFuture<?>> others = new ArrayList<>();
      for (int i = 0; i < WATCHES; i++) {
        others.add(map.watch("key-" + i, absent, Duration.ofHours(1)));
      }
      beside[round] = handOverMicros(lock, waiter);
      if (!others.stream().allMatch(other -> other.cancel(false))) {
        throw new IllegalStateException("a watch of another key has ended");
      }
    }
    Figures without = new Figures(alone);
    Figures with = new Figures(beside);
    System.out.printf(
        Locale.ROOT,
        "alone: %s%nbeside %,d watches: %s%nratio %.2f%n",
        without.summary("us"),
        WATCHES,
        with.summary("us"),
        with.median() / without.median());
  }

  @SuppressWarnings("LockNotBeforeTry") // A failure ends the program.
  private static double handOverMicros(FencedLock lock, ExecutorService waiter) throws Exception {
    double[] times = new double[HAND_OVERS];
    for (int i = 0; i < HAND_OVERS; i++) {
      lock.lock();
      Future<Long> acquiredAt = waiter.submit(() -> {
        lock.lock();
        long now = System.nanoTime();
        lock.unlock();
        return now;
      });
      Thread.sleep(2); // The waiter joins the queue, and begins its watch.
      long start = System.nanoTime();
      lock.unlock();
      times[i] = (acquiredAt.get() - start) / 1000.0;
    }
    return new Figures(times).median();
  }
}
