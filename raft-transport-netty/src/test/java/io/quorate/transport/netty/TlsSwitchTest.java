// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TlsSwitchTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private final Map<NodeId, NodeAddress> addresses = new TreeMap<>();
  private final Map<NodeId, MemoryDisk> disks = new TreeMap<>();
  private final Map<NodeId, RaftNode<Long, Long>> nodes = new ConcurrentHashMap<>();
  private final AtomicLong acknowledged = new AtomicLong();
  private volatile boolean finished;

  @AfterEach
  void close() {
    finished = true;
    Steady.close(nodes.values());
  }

  @Test
  @DisplayName("a cluster switches to TLS and back, server by server, and no write fails")
  void switchesUnderLoad(@TempDir Path directory) throws Exception {
    Authority authority = new Authority();
    Map<NodeId, Tls> certificates = new TreeMap<>();
    for (String name : List.of("a", "b", "c")) {
      NodeId id = NodeId.of(name);
      addresses.put(id, FreePorts.next());
      disks.put(id, new MemoryDisk());
      certificates.put(id, authority.issue(directory.resolve(name), name));
    }
    for (NodeId id : addresses.keySet()) {
      nodes.put(id, builder(id, null).bootstrap(addresses.keySet()).start());
    }
    Steady.settle(nodes.values());
    CompletableFuture<Void> writer = CompletableFuture.runAsync(this::write);
    List<UnaryOperator<@Nullable Tls>> steps = new ArrayList<>();
    steps.add(tls -> requireNonNull(tls).allowPlain());
    steps.add(tls -> tls);
    steps.add(tls -> requireNonNull(tls).allowPlain());
    steps.add(tls -> null);
    for (UnaryOperator<@Nullable Tls> step : steps) {
      for (NodeId id : addresses.keySet()) {
        requireNonNull(nodes.get(id)).close();
        RaftNode<Long, Long> restarted =
            builder(id, step.apply(certificates.get(id))).restart().start();
        nodes.put(id, restarted);
        Steady.elect(nodes.values());
        awaitAll(restarted, writer);
      }
    }
    finished = true;
    writer.get(LONG.toSeconds(), TimeUnit.SECONDS);
    for (RaftNode<Long, Long> node : nodes.values()) {
      awaitAll(node, writer);
    }
  }

  /** Waits until a server has applied a write that was acknowledged after this call started. */
  private void awaitAll(RaftNode<Long, Long> node, CompletableFuture<Void> writer) {
    long before = acknowledged.get();
    Await.until(nodes.values(), () -> {
      assertThat(writer).as("the writer").isNotCompletedExceptionally();
      return finished || acknowledged.get() != before;
    });
    long index = acknowledged.get();
    assertThat(node.read(() -> true, ReadConsistency.atLeast(index), LONG).join())
        .isTrue();
  }

  /**
   * Proposes 1, 2, 3 and so on, one after the other. Fails if the outcome of a write is unknown.
   */
  private void write() {
    for (long next = 1; !finished; ) {
      for (RaftNode<Long, Long> node : nodes.values()) {
        try {
          var applied = node.propose(next, LONG).join();
          assertThat(applied.result()).as("the last one before %d", next).isEqualTo(next - 1);
          acknowledged.set(applied.index());
          next++;
        } catch (CompletionException e) {
          assertThat(e.getCause()).isInstanceOfSatisfying(RaftException.class, failure -> {
            assertThat(failure.mayHaveApplied()).as(failure.toString()).isFalse();
          });
          LockSupport.parkNanos(1_000_000);
        }
      }
    }
  }

  private RaftNode.Builder<Long, Long> builder(NodeId self, @Nullable Tls tls) throws IOException {
    NettyTransportBuilder transport = Untimed.transport("cluster", self)
        .listen(requireNonNull(addresses.get(self)))
        .peers(addresses);
    long[] last = {0};
    return RaftNode.<Long, Long>builder(
            entry -> {
              long before = last[0];
              last[0] = entry.command();
              return before;
            },
            Codec.int64())
        .transport((tls == null ? transport : transport.tls(tls)).build())
        .config(Steady.CONFIG)
        .storage(MemoryLogStorage.open(requireNonNull(disks.get(self))));
  }
}
