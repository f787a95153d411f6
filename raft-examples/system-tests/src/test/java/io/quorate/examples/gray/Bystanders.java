// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import static io.quorate.examples.gray.LocalServers.SMALL;

import io.quorate.Codec;
import io.quorate.Query;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.examples.gray.ContentionRow.Measurement;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.RaftClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rows in which one part of an application must not harm another one. */
final class Bystanders {
  private static final int BUSY_GROUPS = 200;

  private Bystanders() {}

  /** Sends a command that fits only while no other request waits, beside a watch. */
  static Measurement besideLargeCommand() throws Exception {
    Query<Long, Long> never = new Query<>("never", Codec.int64(), Codec.int64());
    LocalServers servers = new LocalServers(1);
    servers
        .server(0)
        .memoryBytes(40 << 20)
        .start()
        .node(0, servers.machine(), Codec.bytes())
        .clients(Codec.int64())
        .watch(never, _ -> Optional.empty())
        .start();
    RaftClient<Bytes, Long> client = LocalServers.client(servers.port(0));
    Runnable watch = () -> {
      var _ = client.watch(never, 0L, Duration.ofSeconds(2));
    };
    watch.run();
    Recorder.repeat(200, watch);
    client.propose(SMALL).join();
    return standBy(
        client,
        RaftConfig.DEFAULT.requestTimeout(),
        () -> client.propose(Bytes.wrap(new byte[5 << 20]), Await.LIMIT));
  }

  private static Measurement standBy(
      RaftClient<Bytes, Long> client, Duration timeout, Supplier<CompletableFuture<?>> harmful) {
    CompletableFuture<?> other = onOtherThread(harmful);
    Outcomes small = new Outcomes().send(20, 20, () -> client.propose(SMALL, timeout));
    String figures = small.describe();
    return new Measurement(figures, !other.isDone(), small.failed() == 0);
  }

  /** Transfers the leadership three times while all listeners block. */
  static Measurement besideBlockedListeners() throws Exception {
    AtomicLong blockedCalls = new AtomicLong();
    RaftListener blocked = new RaftListener() {
      @Override
      public void onRole(RaftRole role, long term, @Nullable NodeId leader) {
        blockedCalls.incrementAndGet();
        new CompletableFuture<>().join();
      }
    };
    LocalServers servers = new LocalServers(3).start(3, node -> node.listener(blocked));
    RaftClient<Bytes, Long> client = LocalServers.client(servers.port(0));
    RaftNode<Bytes, Long> node = servers.nodes.get(0);
    long term = node.status().term();
    Outcomes small = new Outcomes();
    for (int round = 0; round < 3; round++) {
      var _ = node.transferLeadership();
      small.send(500, 500, () -> client.propose(SMALL, Duration.ofSeconds(5)));
    }
    String figures = small.describe();
    return new Measurement(
        figures, blockedCalls.get() == 3 && node.status().term() > term, small.failed() == 0);
  }

  /** Counts the turns of busy groups for which a quiet group waits after one slow command. */
  static Measurement afterSlowCall() throws Exception {
    LocalServers servers = new LocalServers(1);
    RaftServer server = servers.server(0).start();
    List<RaftNode<Bytes, Long>> nodes = new ArrayList<>();
    for (int group = 0; group <= BUSY_GROUPS; group++) {
      nodes.add(server.node(group, servers.machine(), Codec.bytes()).start());
    }
    Await.until(() -> server.health().ready());
    AtomicLong turns = new AtomicLong();
    nodes.stream().skip(1).forEach(node -> keepBusy(node, turns));
    Await.until(() -> turns.get() > 10 * BUSY_GROUPS);
    RaftNode<Bytes, Long> quiet = nodes.get(0);
    // Callbacks count, because this thread may wake up late.
    long start = System.nanoTime();
    long passed = quiet
        .propose(LocalServers.costing(100))
        .thenCompose(slow -> {
          long before = turns.get();
          return quiet.propose(SMALL, Await.LIMIT).thenApply(next -> turns.get() - before);
        })
        .join();
    long busy = nodes.stream()
        .map(RaftNode::status)
        .filter(status -> status.lastIndex() > status.lastApplied())
        .count();
    return new Measurement(
        String.format(
            Locale.ROOT,
            "the next command waited for %.1f rounds, and both took %d ms",
            (double) passed / BUSY_GROUPS,
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)),
        busy > BUSY_GROUPS / 2,
        passed <= 6 * BUSY_GROUPS);
  }

  private static void keepBusy(RaftNode<Bytes, Long> node, AtomicLong turns) {
    CompletableFuture<?> _ = node.propose(LocalServers.costing(5)).thenRun(() -> {
      turns.incrementAndGet();
      keepBusy(node, turns);
    });
  }

  private static CompletableFuture<?> onOtherThread(Supplier<CompletableFuture<?>> propose) {
    return CompletableFuture.supplyAsync(
            () -> List.of(propose.get()), task -> new Thread(task).start())
        .join()
        .get(0);
  }
}
