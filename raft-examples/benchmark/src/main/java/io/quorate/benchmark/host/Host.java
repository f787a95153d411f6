// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.benchmark.results.Metric;
import io.quorate.examples.bench.engine.LoadLoop;
import io.quorate.examples.bench.engine.LoadResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The servers or the clients in a measured process. */
public final class Host implements AutoCloseable {
  /** Whether the servers have their roles. */
  public enum State {
    NOT_READY,
    READY,
    TAKES_LOAD
  }

  private static final long EXIT_SECONDS = 5;

  private final List<Target> targets = new ArrayList<>();
  private final HostSettings settings;
  private final Background background;

  public Host(HostSettings settings) throws Exception {
    this.settings = settings;
    boolean hasDatabase = settings.scenario().hasDatabase();
    for (int server : settings.servers()) {
      targets.add(
          switch (settings.library()) {
            case QUORATE ->
              hasDatabase
                  ? new QuorateDatabase(settings, server)
                  : new QuorateServer(settings, server);
            case JGROUPS_RAFT, JGROUPS_RAFT_NAGLE -> new JGroupsServer(settings, server);
            case SOFA_JRAFT ->
              hasDatabase
                  ? new JRaftDatabase(settings, server)
                  : new JRaftServer(settings, server, options -> {});
            case ZOOKEEPER -> new ZooKeeperServer(settings, server);
          });
    }
    if (targets.isEmpty()) {
      targets.add(clients(settings));
    }
    background = new Background(targets.get(0));
  }

  private static Target clients(HostSettings settings) throws Exception {
    if (settings.scenario() == Scenario.STRUCTURES) {
      return settings.library() == Library.ZOOKEEPER
          ? new CuratorClient(settings)
          : new StructuresClient(settings);
    }
    if (settings.library() == Library.SOFA_JRAFT) {
      return new JRaftClients(settings);
    }
    return settings.scenario().isReading()
        ? new QuorateReader(settings)
        : new QuorateClients(settings);
  }

  /** Gives the shutdown hook of a profiler some time. That of SOFAJRaft can wait for its peers. */
  @Override
  public void close() {
    long seconds = settings.library() == Library.SOFA_JRAFT ? 0 : EXIT_SECONDS;
    CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Runnable::run)
        .execute(() -> Runtime.getRuntime().halt(0));
  }

  /** Returns the number of snapshots that the servers have written. */
  public long snapshots() {
    return targets.stream().mapToLong(Target::snapshots).sum();
  }

  /** Returns how often the servers have synced their logs. */
  public long syncs() {
    return targets.stream().mapToLong(Target::syncs).sum();
  }

  /** Prepares a round of the log cleaner, or a load during which a server will be paused. */
  public void prepare(Load load) {
    targets.forEach(target -> target.prepare(load));
  }

  public Background background() {
    return background;
  }

  public DatabaseServer server() {
    return (DatabaseServer) targets.get(0);
  }

  public long applied() {
    return targets.get(0).applied();
  }

  /** Starts a backup of the leader's database, in a process without servers. */
  public CompletableFuture<?> backup(String file) {
    return ((QuorateClients) targets.get(0)).backup(Path.of(file));
  }

  public State state() {
    if (!targets.stream().allMatch(Target::isReady)) {
      return State.NOT_READY;
    }
    return targets.stream().anyMatch(Target::takesLoad) ? State.TAKES_LOAD : State.READY;
  }

  /** Measures a load after a lead-in. */
  public LoadResult run(Load load, Duration leadIn, Duration duration) throws InterruptedException {
    // If the leader has just changed, the requests fail and the result says so.
    Target target = targets.stream().filter(Target::takesLoad).findFirst().orElse(targets.get(0));
    LoadLoop loop = switch (load.kind()) {
      case IN_FLIGHT, PUT -> LoadLoop.closed(target::send, load.amount(), load.commandBytes());
      case READ -> LoadLoop.closed(command -> target.read(), load.amount(), 0);
      case LOCK -> LoadLoop.closed(command -> lockAndUnlock(target), 1, 0);
      case POISSON -> LoadLoop.poisson(target::send, load.amount(), load.commandBytes());
      case PER_SECOND,
          OWN_WRITE_WITHOUT_LEADER,
          LINEARIZABLE_WITHOUT_LEADER,
          LINEARIZABLE_WITHOUT_FOLLOWER ->
        LoadLoop.open(target::send, load.amount(), load.commandBytes());
      case CLEANER, TRANSFER, START, CATCH_UP, BACKUP, LEADER_KILLED, LEADER_VANISHES ->
        throw new IllegalArgumentException(load + " is an event");
    };
    loop.run(leadIn);
    loop.measure(duration);
    return loop.finish();
  }

  private static CompletableFuture<?> lockAndUnlock(Target target) {
    try {
      target.lockAndUnlock();
      return CompletableFuture.completedFuture(true);
    } catch (Exception e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Runs a load that is an {@linkplain Load#isEvent event}, and returns its figures. */
  public Map<Metric, Double> runEvent(Load load) throws Exception {
    Target target = targets.get(0);
    return switch (load.kind()) {
      case CLEANER -> CleanerRound.measure(settings, ((QuorateServer) target).firstGroup(), load);
      case TRANSFER ->
        SnapshotTransfer.measure(Path.of(settings.directory()), Duration.ofMillis(load.amount()));
      case START -> {
        target.send(new byte[load.commandBytes()]).get(1, TimeUnit.MINUTES);
        yield Map.of();
      }
      default -> throw new IllegalArgumentException(load + " is no event");
    };
  }
}
