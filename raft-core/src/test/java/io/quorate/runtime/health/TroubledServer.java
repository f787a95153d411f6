// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.Health;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.worker.ThreadWorkers;
import io.quorate.runtime.worker.Workers;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A server on real threads whose disk, clock and state machine can get into trouble. */
final class TroubledServer implements AutoCloseable {
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(500))
      .maxApplyStall(Duration.ofMillis(500))
      .build();

  final NodeId id;
  private final MemoryNetwork network;
  private MemoryDisk disk = new MemoryDisk();
  private @Nullable FaultyStorage storage;
  private @Nullable RaftNode<Long, Long> node;

  volatile long clockAheadMillis;
  volatile boolean hangs;
  volatile Supplier<StateMachine.Capture> snapshot = () -> out -> {};

  TroubledServer(NodeId id, MemoryNetwork network) {
    this.id = id;
    this.network = network;
  }

  void start(StartMode startMode) throws IOException {
    storage = FaultyStorage.over(MemoryLogStorage.open(disk));
    node = NodeStarter.start(
        new ServerResources(network.transport(id), storage, MemorySnapshotStore.create()),
        new NodeSettings<>(
            GroupId.FIRST, new HangingMachine(), Codec.int64(), CONFIG, startMode, List.of()),
        new WrongClock(new ThreadWorkers("test-" + id)),
        new SplittableRandom(id.hashCode()),
        CoreObserver.NONE);
  }

  void loseDisk() {
    disk = new MemoryDisk();
  }

  RaftNode<Long, Long> node() {
    return requireNonNull(node);
  }

  FaultyStorage storage() {
    return requireNonNull(storage);
  }

  boolean isRunning() {
    return node != null;
  }

  Health health() {
    return node().health();
  }

  @Override
  public void close() {
    hangs = false;
    if (node != null) {
      node.close();
      node = null;
    }
  }

  private final class HangingMachine implements StateMachine<Long, Long> {
    @Override
    public Long apply(Entry<Long> entry) {
      while (hangs) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
      }
      return entry.command();
    }

    @Override
    public Capture snapshot() {
      return snapshot.get();
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException("no test restores this state");
    }
  }

  private final class WrongClock implements Workers {
    private final Workers workers;

    WrongClock(Workers workers) {
      this.workers = workers;
    }

    @Override
    public long clockMillis() {
      return workers.clockMillis() + clockAheadMillis;
    }

    @Override
    public long nanoTime() {
      return workers.nanoTime();
    }

    @Override
    public <T> Worker<T> worker(String name) {
      return workers.worker(name);
    }

    @Override
    public void await(CompletableFuture<?> future, long nanos) {
      workers.await(future, nanos);
    }

    @Override
    public void runAside(Runnable task) {
      workers.runAside(task);
    }
  }
}
