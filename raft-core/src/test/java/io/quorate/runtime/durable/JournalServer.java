// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static io.quorate.runtime.SteppedNode.A;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.apply.Application;
import io.quorate.runtime.context.KeySettings;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The disks of a single server, which starts again and again on stepped workers. */
final class JournalServer {
  final MemoryDisk log = new MemoryDisk();
  final MemorySnapshotDisk snapshots = new MemorySnapshotDisk();
  final SteppedWorkers workers = new SteppedWorkers();

  @SuppressWarnings("NullAway.Init") // Each test calls start.
  RaftNode<String, String> node;

  @SuppressWarnings("NullAway.Init")
  MemoryLogStorage storage;

  @Nullable
  KeySettings<String> keys;

  private final RaftConfig config;
  private final SplittableRandom random;
  private StartMode startMode = new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A)));

  JournalServer(RaftConfig config, long seed) {
    this.config = config;
    this.random = new SplittableRandom(seed);
  }

  /** Starts the node, and lets it lead. */
  JournalServer start(StateMachine<String, String> stateMachine) throws IOException {
    FakeTransport transport = new FakeTransport(A);
    storage = MemoryLogStorage.open(log);
    node = NodeStarter.start(
        new ServerResources(transport, storage, MemorySnapshotStore.open(snapshots)),
        new NodeSettings<>(
            GroupId.FIRST,
            new Application<>(stateMachine, Codec.utf8(), null, keys),
            config,
            startMode,
            List.of(),
            new TreeMap<>()),
        workers,
        random,
        CoreObserver.NONE);
    onCreated();
    workers.pass(3 * config.electionTimeout().toNanos());
    return this;
  }

  /** Notes that the disks have a log. */
  void onCreated() {
    startMode = new StartMode.Restart();
  }

  /** Proposes commands at the same time, and runs all workers. */
  List<CompletableFuture<Applied<String>>> propose(String... commands) {
    List<CompletableFuture<Applied<String>>> results =
        Arrays.stream(commands).map(node::propose).toList();
    workers.pass(1_000_000);
    return results;
  }

  void close() {
    node.close();
    workers.runAll();
  }
}
