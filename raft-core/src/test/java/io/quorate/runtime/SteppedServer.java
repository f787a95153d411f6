// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static io.quorate.runtime.SteppedNode.A;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Effect;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A server {@code a} for many groups on {@link SteppedWorkers}. Virtual time passes while its code
 * waits. The test plays the other servers.
 */
public final class SteppedServer {
  private static final long STEP_NANOS = Duration.ofMillis(50).toNanos();

  public final SteppedWorkers workers = new SteppedWorkers();
  public final FakeTransport transport = new FakeTransport(A);
  public final ServerRuntime runtime;

  /** Effects of the cores of all groups. */
  public final List<Effect> effects = new ArrayList<>();

  private final RaftConfig config;

  /** Number of the group that started last, which is part of the names of its workers. */
  private String suffix = "";

  public SteppedServer(long memoryBytes) throws IOException {
    this(MemoryLogStorage.create(), memoryBytes);
  }

  public SteppedServer(LogStorage storage, long memoryBytes) throws IOException {
    this(storage, null, RaftConfig.DEFAULT, memoryBytes);
  }

  public SteppedServer(
      LogStorage storage, @Nullable SnapshotStore snapshots, RaftConfig config, long memoryBytes)
      throws IOException {
    this.config = config;
    runtime = ServerRuntime.start(
        new ServerResources(transport, storage, snapshots),
        new WaitingWorkers(),
        config,
        null,
        new SplittableRandom(1),
        memoryBytes);
  }

  /** Starts a group for the first time. Its workers have names such as {@code apply 7}. */
  public RaftNode<String, String> start(
      long group, StateMachine<String, String> machine, NodeId... voters) throws IOException {
    return start(
        group, machine, new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(voters))));
  }

  RaftNode<String, String> start(
      long group, StateMachine<String, String> machine, StartMode startMode) throws IOException {
    suffix = " " + group;
    return NodeStarter.start(
        runtime,
        new NodeSettings<>(new GroupId(group), machine, Codec.utf8(), config, startMode, List.of()),
        NodeStarter.coreOptions(config),
        new SplittableRandom(group),
        new CoreObserver() {
          @Override
          public void flushed(long now, List<Effect> flushed, RaftCore core) {
            effects.addAll(flushed);
          }
        });
  }

  /** Starts a group with this server as its only member, and lets it become the leader. */
  public RaftNode<String, String> lead(long group, StateMachine<String, String> machine)
      throws IOException {
    RaftNode<String, String> node = start(group, machine, A);
    node.campaign();
    workers.runAll();
    return node;
  }

  private final class WaitingWorkers implements Workers {
    private int heartbeats;

    @Override
    public long nanoTime() {
      return workers.nanoTime();
    }

    @Override
    public long clockMillis() {
      return workers.clockMillis();
    }

    @Override
    public <T> Worker<T> worker(String name) {
      // The server has two workers with this name.
      return workers.worker(name.equals("heartbeats") ? name + heartbeats++ : name + suffix);
    }

    @Override
    public void await(CompletableFuture<?> future, long nanos) {
      long end = nanoTime() + nanos;
      if (!future.isDone()) {
        workers.runAll();
      }
      while (!future.isDone() && nanoTime() < end) {
        workers.pass(Math.min(STEP_NANOS, end - nanoTime()));
      }
    }

    @Override
    public void runAside(Runnable task) {
      task.run();
    }
  }
}
