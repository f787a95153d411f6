// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.WatchKeys;
import io.quorate.examples.bench.engine.Figures;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code bench watches}. */
@Command(
    name = "watches",
    description = {
      "Measures the time from a command until the watch of its key ends, first alone and then"
          + " beside watches of other keys. One server runs in memory, so no disk hides a delay."
    })
final class WatchesBench extends Bench {
  private static final NodeId ID = NodeId.of("n1");
  private static final Duration HOUR = Duration.ofHours(1);

  @Option(names = "--rounds", description = "Number of rounds (default: ${DEFAULT-VALUE}).")
  private int rounds = 5;

  @Option(names = "--watches", description = "Number of other watches (default: ${DEFAULT-VALUE}).")
  private int watches = 100_000;

  @Option(names = "--changes", description = "Changes in a round (default: ${DEFAULT-VALUE}).")
  private int changes = 2_000;

  @Option(names = "--without-keys", description = "Let no watch name its key.")
  private boolean withoutKeys;

  private final Counts counts = new Counts();

  /** Counts the commands for each key. */
  private static final class Counts implements StateMachine<String, Long> {
    private final Map<String, Long> byKey = new HashMap<>();

    @Override
    public Long apply(Entry<String> entry) {
      WatchKeys.changed(entry.command());
      return byKey.merge(entry.command(), 1L, Long::sum);
    }
  }

  @Override
  public Integer call() throws IOException {
    requireBetween("--rounds", rounds, 1, 1000);
    requireBetween("--watches", watches, 1, 1_000_000);
    requireBetween("--changes", changes, 1, 1_000_000);
    try (RaftNode<String, Long> node = RaftNode.builder(counts, Codec.utf8())
        .config(RaftConfig.builder().maxPendingBytes(2L << 30).build())
        .transport(NettyTransport.builder("bench", ID).listen("127.0.0.1:0").build())
        .storage(MemoryLogStorage.create())
        .bootstrap(List.of(ID))
        .start()) {
      run(node);
      return 0;
    }
  }

  private void run(RaftNode<String, Long> node) {
    for (int warmup = 0; warmup < 5; warmup++) {
      latencyMicros(node);
    }
    double[] alone = new double[rounds];
    double[] beside = new double[rounds];
    for (int round = 0; round < rounds; round++) {
      alone[round] = latencyMicros(node);
      List<CompletableFuture<?>> others = new ArrayList<>();
      for (int i = 0; i < watches; i++) {
        others.add(watch(node, "other-" + i, 0));
      }
      beside[round] = latencyMicros(node);
      if (!others.stream().allMatch(other -> other.cancel(false))) {
        throw new IllegalStateException("a watch of another key has ended");
      }
    }
    Figures without = new Figures(alone);
    Figures with = new Figures(beside);
    print("alone: %s", without.summary("us"));
    print("beside %,d watches: %s", watches, with.summary("us"));
    print("ratio %.2f", with.median() / without.median());
  }

  private double latencyMicros(RaftNode<String, Long> node) {
    long count = node.propose("own").join().result();
    double[] latencies = new double[changes];
    for (int i = 0; i < changes; i++) {
      CompletableFuture<?> watch = watch(node, "own", count + i);
      node.read(() -> true).join(); // The watch has had its first look.
      long start = System.nanoTime();
      CompletableFuture<?> command = node.propose("own");
      watch.join();
      latencies[i] = (System.nanoTime() - start) / 1000.0;
      command.join();
    }
    return new Figures(latencies).median();
  }

  private CompletableFuture<?> watch(RaftNode<String, Long> node, String key, long known) {
    return node.readWhen(
        () -> {
          if (!withoutKeys) {
            WatchKeys.waitFor(key);
          }
          return Optional.ofNullable(counts.byKey.get(key)).filter(count -> count > known);
        },
        HOUR);
  }
}
