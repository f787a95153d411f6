// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.message.Message;
import io.quorate.message.types.SeedReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.start.StartMode;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.time.VirtualTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The first start of one cluster, in which only the seed decides about order, delays and faults.
 * The servers start, crash and restart during half a minute of virtual time. In some runs, one of
 * them loses its disk. Meanwhile, clients send commands to all servers. In some runs, the servers
 * support several versions of the commands, or one of them first starts with other seeds. In
 * others, the reports of the seeds arrive seconds late, also those of a disk that is lost by then.
 */
final class FirstStartRun implements AutoCloseable {
  private static final long CHAOS_MILLIS = 30_000;
  private static final long TIMEOUT_MILLIS = 60_000;

  private final SplittableRandom random;
  private final VirtualTime time = new VirtualTime();
  private final SimulatedNetwork network;
  private final TestServers<Long, Long, Total> servers;
  private final StartMode startMode;
  private final Set<NodeId> running = new HashSet<>();
  private final List<CompletableFuture<?>> commands = new ArrayList<>();
  private boolean hasLostDisk;
  private boolean delaysReports;

  /** Seeds that a server names until its first crash. */
  private final Map<NodeId, StartMode> wrongSeeds = new HashMap<>();

  FirstStartRun(long seed) {
    random = new SplittableRandom(seed);
    network = new SimulatedNetwork(time, seed, new SimulatedNetwork.Observer() {
      @Override
      public void sent(Message message) {
        if (delaysReports) {
          delayIfReport(message);
        }
      }
    });
    delaysReports = seed % 3 == 1;
    servers = new TestServers<>(
        time,
        network,
        random.split(),
        new ServerSettings<>(
            RaftConfig.DEFAULT, () -> new Total(1, 1), Codec.int64(), id -> CoreObserver.NONE));
    int size = random.nextInt(1, 6);
    for (int i = 0; i < size; i++) {
      servers.add();
    }
    if (seed % 4 == 3) {
      installLaterReleases(2 + (int) (seed % 3));
    }
    startMode = new StartMode.Seeds(ClusterConfiguration.ofVoters(servers.ids()));
    if (seed % 5 == 0 && size > 2) {
      List<NodeId> fewer = new ArrayList<>(servers.ids());
      fewer.remove(random.nextInt(size));
      wrongSeeds.put(
          servers.ids().get(random.nextInt(size)),
          new StartMode.Seeds(ClusterConfiguration.ofVoters(fewer)));
    }
  }

  /** Installs releases that support at least this version of the commands. One supports no more. */
  private void installLaterReleases(int lowest) {
    int oldest = lowest % servers.ids().size();
    for (int i = 0; i < servers.ids().size(); i++) {
      int supported = i == oldest ? lowest : lowest + i;
      servers.install(servers.ids().get(i), () -> new Total(supported, lowest), Codec.int64());
    }
  }

  /** A state machine that adds all commands, and expects them to have this version. */
  private static final class Total implements StateMachine<Long, Long> {
    private final int supported;
    private final int expected;
    private long value;

    Total(int supported, int expected) {
      this.supported = supported;
      this.expected = expected;
    }

    @Override
    public int version() {
      return supported;
    }

    @Override
    public Long apply(Entry<Long> entry) {
      if (entry.version() != expected) {
        throw new AssertionError(entry + " does not have version " + expected);
      }
      value += entry.command();
      return value;
    }
  }

  /**
   * Plays the run.
   *
   * @throws AssertionError if the servers do not form one cluster with all acknowledged commands
   */
  void play() {
    if (delaysReports) {
      network.weather(random.nextDouble() * 0.3, 0.1, 1, 1_000_000);
    } else if (random.nextBoolean()) {
      network.weather(random.nextDouble() * 0.3, 0.1, 0.1, random.nextLong(1, 200) * 1_000_000);
    }
    servers.ids().forEach(this::planLives);
    for (int i = 0; i < 30; i++) {
      at(random.nextLong(CHAOS_MILLIS), this::sendCommand);
    }
    runUntil(() -> false, CHAOS_MILLIS);
    delaysReports = false;
    network.mend();
    network.endWeather();
    servers.ids().forEach(this::start);
    if (!runUntil(this::isOneCluster, TIMEOUT_MILLIS)) {
      throw new AssertionError("the servers do not form one cluster: " + this);
    }
    long acknowledged = commands.stream()
        .filter(one -> one.isDone() && !one.isCompletedExceptionally())
        .count();
    for (NodeId id : servers.ids()) {
      long sum = servers.stateMachine(id).value;
      if (sum < acknowledged || sum > commands.size()) {
        throw new AssertionError(id + " has the sum " + sum + ", but " + acknowledged + " of "
            + commands.size() + " commands were acknowledged: " + this);
      }
    }
  }

  /** Lets later messages overtake a report, and may empty a seed that confirms a configuration. */
  private void delayIfReport(Message message) {
    long delay = 0;
    if (message instanceof SeedReport report) {
      delay = random.nextBoolean() ? random.nextLong(TimeUnit.SECONDS.toNanos(6)) : 0;
      if (!hasLostDisk && report.configuration().cluster().isKnown() && random.nextInt(8) == 0) {
        at(TimeUnit.NANOSECONDS.toMillis(time.now()) + 1, () -> {
          crash(report.from(), true);
          start(report.from());
        });
      }
    }
    network.slow(message.from(), message.to(), delay);
  }

  private void planLives(NodeId id) {
    long begin = random.nextInt(4) == 0 ? 0 : random.nextLong(CHAOS_MILLIS / 2);
    // A lost disk is harmless as long as a majority remains. Only one server may lose its disk.
    boolean mayLoseDisk = id.equals(NodeId.of("n1")) || random.nextInt(4) == 0;
    for (int life = random.nextInt(4); life >= 0; life--) {
      at(begin, () -> start(id));
      begin += random.nextInt(3) == 0 ? random.nextLong(300) : random.nextLong(CHAOS_MILLIS / 4);
      boolean losesDisk = !delaysReports && mayLoseDisk && random.nextInt(3) == 0;
      at(begin, () -> crash(id, losesDisk));
      begin += random.nextLong(3000);
    }
  }

  private void start(NodeId id) {
    if (running.add(id)) {
      servers.start(id, wrongSeeds.getOrDefault(id, startMode));
    }
  }

  private void crash(NodeId id, boolean losesDisk) {
    if (running.remove(id)) {
      if (wrongSeeds.remove(id) != null && servers.leader().isPresent()) {
        throw new AssertionError("servers with different seeds have formed a cluster: " + this);
      }
      servers.crash(id);
      if (losesDisk && !hasLostDisk && servers.ids().size() > 2) {
        hasLostDisk = true;
        servers.wipe(id);
      }
    }
  }

  private void sendCommand() {
    List<NodeId> all = List.copyOf(running);
    if (!all.isEmpty()) {
      commands.add(servers.node(all.get(random.nextInt(all.size()))).propose(1L));
    }
  }

  /** Returns whether all servers vote in the same configuration and have the same state. */
  private boolean isOneCluster() {
    List<RaftStatus> all = servers.statuses();
    RaftStatus first = all.get(0);
    return first.configuration().voters().equals(servers.ids())
        && servers.leader().isPresent()
        && all.stream()
            .allMatch(status -> status.configuration().equals(first.configuration())
                && !status.lostDisk()
                && status.lastApplied() == first.lastIndex()
                && status.lastIndex() == first.lastIndex());
  }

  private void at(long millis, Runnable action) {
    if (millis < CHAOS_MILLIS) {
      time.at(TimeUnit.MILLISECONDS.toNanos(millis), action);
    }
  }

  private boolean runUntil(BooleanSupplier condition, long millis) {
    long limit = time.now() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (!condition.getAsBoolean()) {
      if (!time.step(limit)) {
        return condition.getAsBoolean();
      }
    }
    return true;
  }

  @Override
  public String toString() {
    return servers.toString();
  }

  @Override
  public void close() {
    servers.close();
  }
}
