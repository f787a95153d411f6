// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A quiet group on a server whose other groups keep all threads for state machines busy. */
@Timeout(60)
class BusyGroupsTest {
  private static final NodeId A = NodeId.of("a");
  private static final int THREADS = 6;

  /** Gets permits at the end of a test, so that the remaining commands take no time. */
  private final Semaphore ended = new Semaphore(0);

  private final AtomicInteger begun = new AtomicInteger();
  private RaftServer server;

  @AfterEach
  void close() {
    ended.release(1_000_000);
    server.close();
  }

  private RaftNode<Long, Long> startQuiet(RaftConfig config) throws Exception {
    server = RaftServer.builder()
        .transport(new MemoryNetwork().transport(A))
        .storage(MemoryLogStorage.create())
        .config(config)
        .seeds(Map.of(A, "a"))
        .start();
    RaftNode<Long, Long> quiet = server.node(0, Entry::command, Codec.int64()).start();
    quiet.propose(0L).get();
    return quiet;
  }

  /** Starts groups, gives each this backlog, and returns the futures of their last commands. */
  private List<CompletableFuture<?>> keepBusy(int groups, int commands, long millis)
      throws IOException {
    List<RaftNode<Long, Long>> nodes = new ArrayList<>();
    for (int group = 1; group <= groups; group++) {
      nodes.add(server.node(group, this::work, Codec.int64()).start());
    }
    Await.until(() -> server.health().ready());
    List<CompletableFuture<?>> last = new ArrayList<>();
    for (RaftNode<Long, Long> node : nodes) {
      for (int i = 1; i < commands; i++) {
        var _ = node.propose(millis, Duration.ofHours(1));
      }
      last.add(node.propose(millis, Duration.ofHours(1)));
    }
    return last;
  }

  private Long work(Entry<Long> entry) {
    begun.incrementAndGet();
    try {
      return ended.tryAcquire(entry.command(), TimeUnit.MILLISECONDS) ? 0L : entry.command();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  @DisplayName("a quiet group does not wait for the backlogs of the others")
  void quietGroup() throws Exception {
    RaftNode<Long, Long> quiet = startQuiet(Steady.ALONE);
    List<CompletableFuture<?>> backlogs = keepBusy(4 * THREADS, 1_000, 60);
    Await.until(() -> begun.get() > 8 * THREADS);

    for (long command = 1; command <= 5; command++) {
      assertThat(quiet.propose(command)).succeedsWithin(Await.LIMIT);
    }

    assertThat(backlogs).noneMatch(CompletableFuture::isDone);
    assertThat(server.health().ready()).isTrue();
  }

  @Test
  @DisplayName("a group that waits for a thread counts as hung if no call of any group ends")
  void allThreadsHang() throws Exception {
    RaftNode<Long, Long> quiet = startQuiet(
        Steady.ALONE.toBuilder().maxApplyStall(Duration.ofMillis(400)).build());
    keepBusy(THREADS, 1, 3_600_000);
    Await.until(() -> begun.get() == THREADS);

    CompletableFuture<?> waiting = quiet.propose(1L);

    Await.until(quiet, () -> quiet.health().waitsFor().endsWith("makes no progress"));
    ended.release();
    assertThat(waiting).succeedsWithin(Await.LIMIT);
    Await.until(quiet, () -> quiet.health().ready());
  }
}
