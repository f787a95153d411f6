// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.core.api.CoreOptions;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.message.Message;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.spi.Transport;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import io.quorate.testing.simulation.time.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Three servers with idle groups, in virtual time. Each has one thread for its network, in whose
 * queue every message that it sends or receives takes some time.
 */
final class WeakServers {
  private static final Duration LOOK = Duration.ofMillis(100);

  private final VirtualTime time = new VirtualTime();
  private final Map<NodeId, Server> servers = new TreeMap<>();
  private final int groups;

  long nanosPerMessage;
  long roundTripNanos;

  /** Number of elections that were won. */
  int elections;

  /** Last time at which a group has sent a message. */
  private long activeAt;

  WeakServers(int groups, long seed) throws IOException {
    this.groups = groups;
    SplittableRandom random = new SplittableRandom(seed);
    Map<NodeId, String> seeds = new TreeMap<>();
    List.of("n1", "n2", "n3").forEach(name -> seeds.put(NodeId.of(name), name));
    seeds.keySet().forEach(id -> servers.put(id, new Server(id, random)));
    for (Server server : servers.values()) {
      server.startGroups(StartMode.Seeds.of(seeds), random);
    }
  }

  /** Lets each write to a log take this time. */
  void slowDisks(Duration write) {
    servers
        .values()
        .forEach(server -> server.workers.slow("log-writer", write.toNanos(), write.toNanos() + 1));
  }

  /** Ends the first seed without a word to the others. */
  void loseFirst() {
    requireNonNull(servers.remove(NodeId.of("n1"))).workers.die();
  }

  /** Returns the time until each group has a leader, or the limit. */
  Duration awaitLeaders(Duration limit) {
    long begin = time.now();
    while (leaders() < groups && time.now() - begin < limit.toNanos()) {
      pass(LOOK);
    }
    return Duration.ofNanos(time.now() - begin);
  }

  /** Returns whether all groups have leaders and are quiescent within this time. */
  boolean settle(Duration limit) {
    for (long end = time.now() + limit.toNanos(); time.now() < end; pass(LOOK)) {
      if (time.now() - activeAt > 20 * LOOK.toNanos() && leaders() == groups) {
        return true;
      }
    }
    return false;
  }

  private long leaders() {
    return servers.values().stream()
        .flatMap(server -> server.nodes.stream())
        .filter(node -> node.status().role() == RaftRole.LEADER)
        .count();
  }

  private void pass(Duration duration) {
    long limit = time.now() + duration.toNanos();
    while (time.step(limit)) {
      // Each step runs one event.
    }
  }

  private final class Server implements Transport, RaftListener {
    private final NodeId id;
    private final SimulatedWorkers workers;
    private final List<RaftNode<Long, Long>> nodes = new ArrayList<>();
    private Receiver receiver = message -> {};
    private long busyUntil;

    Server(NodeId id, SplittableRandom random) {
      this.id = id;
      this.workers = new SimulatedWorkers(time, new Clock(time), random.split());
    }

    void startGroups(StartMode mode, SplittableRandom random) throws IOException {
      RaftConfig config = RaftConfig.DEFAULT;
      CoreOptions options = NodeStarter.coreOptions(config).with(draft -> draft.quiescence = true);
      ServerResources resources = new ServerResources(this, MemoryLogStorage.create(), null);
      ServerRuntime runtime =
          ServerRuntime.start(resources, workers, config, null, random.split(), 1L << 30);
      StateMachine<Long, Long> machine = Entry::index;
      for (int group = 0; group < groups; group++) {
        NodeSettings<Long, Long> settings = new NodeSettings<>(
            new GroupId(group), machine, Codec.int64(), config, mode, List.of(this));
        nodes.add(NodeStarter.start(runtime, settings, options, random.split(), CoreObserver.NONE));
      }
    }

    @Override
    public void onRole(RaftRole role, long term, @Nullable NodeId leader) {
      elections += role == RaftRole.LEADER ? 1 : 0;
    }

    @Override
    public NodeId self() {
      return id;
    }

    @Override
    public void start(Receiver ofServer) {
      receiver = ofServer;
    }

    @Override
    public void send(List<Message> messages) {
      for (Message message : messages) {
        activeAt = message.group().equals(GroupId.OF_SERVER) ? activeAt : time.now();
        Server target = servers.get(message.to());
        if (target != null) {
          time.at(
              enqueue() + roundTripNanos / 2,
              () -> time.at(target.enqueue(), () -> target.receiver.receive(message)));
        }
      }
    }

    /** Returns the time at which the thread has handled one further message. */
    private long enqueue() {
      busyUntil = Math.max(busyUntil, time.now()) + nanosPerMessage;
      return busyUntil;
    }

    @Override
    public void close() {}
  }
}
