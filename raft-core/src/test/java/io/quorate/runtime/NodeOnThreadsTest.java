// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.worker.ThreadWorkers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node with real threads, closed from several threads at several moments (A2, A5). */
@Timeout(60)
class NodeOnThreadsTest {
  private static final NodeId A = NodeId.of("a");

  /** A sum of all commands. Its snapshots are empty, because no test restores one. */
  private static final class Adder implements StateMachine<Long, Long> {
    private long sum;

    @Override
    public Long apply(Entry<Long> entry) {
      return sum += entry.command();
    }

    @Override
    public Capture snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException("no test restores this state");
    }
  }

  private final CountDownLatch leads = new CountDownLatch(1);
  private final FaultyStorage storage = FaultyStorage.inMemory();

  private RaftNode<Long, Long> start() throws IOException {
    return start(new Adder());
  }

  private RaftNode<Long, Long> start(StateMachine<Long, Long> machine) throws IOException {
    return NodeStarter.start(
        new ServerResources(new FakeTransport(A), storage, MemorySnapshotStore.create()),
        new NodeSettings<>(
            GroupId.FIRST,
            machine,
            Codec.int64(),
            RaftConfig.builder().electionTimeout(Duration.ofMillis(20)).build(),
            new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A))),
            List.of(new RaftListener() {
              @Override
              public void onRole(RaftRole role, long term, @Nullable NodeId leader) {
                if (role == RaftRole.LEADER) {
                  leads.countDown();
                }
              }
            })),
        new ThreadWorkers("test"),
        new SplittableRandom(1),
        CoreObserver.NONE);
  }

  @Test
  @DisplayName("close runs no callback on its caller's thread, even if another callback hangs")
  void closeRunsNoCallback() throws IOException {
    RaftNode<Long, Long> node = start();
    CompletableFuture<Void> released = new CompletableFuture<>();
    AtomicBoolean hangs = new AtomicBoolean();
    Function<Throwable, Thread> hangOnce = failure -> {
      if (!hangs.getAndSet(true)) {
        released.join();
      }
      return Thread.currentThread();
    };
    List<CompletableFuture<Thread>> callbacks = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      callbacks.add(node.<Thread>readWhen(Optional::empty, Duration.ofMinutes(1))
          .thenApply(Optional::orElseThrow)
          .exceptionally(hangOnce));
    }

    node.close();

    released.complete(null);
    assertThat(callbacks).noneMatch(callback -> callback.join() == Thread.currentThread());
  }

  @RepeatedTest(20)
  @DisplayName("each request ends once if the node is closed while requests arrive")
  void closedUnderLoad() throws IOException, InterruptedException {
    RaftNode<Long, Long> node = start();
    assertThat(leads.await(30, TimeUnit.SECONDS)).isTrue();
    AtomicInteger outcomes = new AtomicInteger();
    AtomicInteger made = new AtomicInteger();
    CountDownLatch enough = new CountDownLatch(300);
    List<CompletableFuture<?>> futures = new ArrayList<>();
    List<Thread> clients = new ArrayList<>();
    for (int c = 0; c < 3; c++) {
      boolean reads = c == 0;
      Thread client = new Thread(() -> {
        for (int i = 0; i < 500; i++) {
          CompletableFuture<?> future = reads ? node.read(() -> 1) : node.propose(1L);
          CompletableFuture<?> counted =
              future.whenComplete((result, failure) -> outcomes.incrementAndGet());
          synchronized (futures) {
            futures.add(counted);
          }
          made.incrementAndGet();
          enough.countDown();
        }
      });
      client.start();
      clients.add(client);
    }
    assertThat(enough.await(30, TimeUnit.SECONDS)).isTrue();
    node.close();
    for (Thread client : clients) {
      client.join();
    }

    assertThat(futures).hasSize(made.get()).allMatch(CompletableFuture::isDone);
    assertThat(outcomes).hasValue(made.get());
    assertThat(node.status().role()).isNotNull();
  }

  @RepeatedTest(5)
  @DisplayName("a leader service may wait for its own commands, and close() waits for the service")
  void leaderService()
      throws IOException, InterruptedException, ExecutionException,
          java.util.concurrent.TimeoutException {
    RaftNode<Long, Long> node = start();
    CompletableFuture<Long> result = new CompletableFuture<>();
    CountDownLatch closed = new CountDownLatch(1);
    node.whileLeader(leadership -> {
      result.complete(leadership.propose(5L).join().result());
      return closed::countDown;
    });
    assertThat(result.get(30, TimeUnit.SECONDS)).isEqualTo(5);
    node.close();
    assertThat(closed.getCount()).isZero();
  }

  @RepeatedTest(5)
  @DisplayName("the callback of a result may close the node, and all other requests end")
  void closedByItsOwnApplier()
      throws IOException, InterruptedException, ExecutionException,
          java.util.concurrent.TimeoutException {
    RaftNode<Long, Long> node = start();
    assertThat(leads.await(30, TimeUnit.SECONDS)).isTrue();
    CompletableFuture<Void> closed = node.propose(1L).thenAccept(applied -> node.close());
    List<CompletableFuture<?>> others = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      others.add(node.propose(1L));
      others.add(node.read(() -> 1));
    }
    closed.get(30, TimeUnit.SECONDS);
    for (CompletableFuture<?> other : others) {
      other.handle((result, failure) -> true).get(30, TimeUnit.SECONDS);
    }
    node.close();
  }

  @RepeatedTest(5)
  @DisplayName("the callback of a snapshot may close the node, which closes the storage too")
  void closedByItsOwnSnapshot()
      throws IOException, InterruptedException, ExecutionException,
          java.util.concurrent.TimeoutException {
    RaftNode<Long, Long> node = start();
    assertThat(leads.await(30, TimeUnit.SECONDS)).isTrue();
    node.propose(1L).get(30, TimeUnit.SECONDS);
    node.snapshot().thenAccept(index -> node.close()).get(30, TimeUnit.SECONDS);
    node.close();
    assertThat(storage.isClosed()).isTrue();
  }

  @Test
  @DisplayName("a closing node releases a capture that it does not write")
  void closedDuringCapture() throws Exception {
    CompletableFuture<RaftNode<Long, Long>> node = new CompletableFuture<>();
    CountDownLatch released = new CountDownLatch(1);
    node.complete(start(new StateMachine<>() {
      @Override
      public Long apply(Entry<Long> entry) {
        return entry.command();
      }

      @Override
      public Capture snapshot() {
        node.join().close();
        return new Capture() {
          @Override
          public void writeTo(OutputStream out) {
            throw new IllegalStateException("the node is closed");
          }

          @Override
          public void close() {
            released.countDown();
          }
        };
      }

      @Override
      public void restore(InputStream in) {
        throw new UnsupportedOperationException("no test restores this state");
      }
    }));
    assertThat(leads.await(30, TimeUnit.SECONDS)).isTrue();
    node.join().propose(1L).get(30, TimeUnit.SECONDS);
    CompletableFuture<?> snapshot = node.join().snapshot();

    assertThat(released.await(30, TimeUnit.SECONDS)).isTrue();
    assertThat(snapshot).failsWithin(30, TimeUnit.SECONDS);
  }

  @Test
  @DisplayName("a callback that waits for another request fails instead of blocking the node")
  void waitingCallback() throws Exception {
    CountDownLatch registered = new CountDownLatch(1);
    RaftNode<Long, Long> node = start(entry -> {
      try {
        registered.await();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      return entry.command();
    });
    assertThat(leads.await(30, TimeUnit.SECONDS)).isTrue();
    CompletableFuture<Long> waits =
        node.propose(1L).thenApply(applied -> node.read(() -> 5L).join());
    registered.countDown();

    assertThat(waits)
        .failsWithin(30, TimeUnit.SECONDS)
        .withThrowableThat()
        .withMessageContaining("use thenCompose instead");
    assertThat(node.propose(2L)).succeedsWithin(30, TimeUnit.SECONDS);
    node.close();
  }
}
