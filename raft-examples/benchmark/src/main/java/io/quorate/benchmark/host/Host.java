// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.benchmark.engine.LoadLoop;
import io.quorate.benchmark.engine.LoadResult;
import io.quorate.benchmark.results.Metric;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The server or the client in a measured process. */
public final class Host implements AutoCloseable {
  /** Whether the server has its role. */
  public enum State {
    NOT_READY,
    READY,
    TAKES_LOAD
  }

  private static final long EXIT_SECONDS = 5;

  private final Target target;
  private final HostSettings settings;
  private final Background background;

  public Host(HostSettings settings) throws Exception {
    this.settings = settings;
    boolean isClient = settings.server() == HostSettings.CLIENT;
    target = isClient ? new BackupClient(settings) : startServer(settings);
    background = new Background(target);
  }

  private static Target startServer(HostSettings settings) throws Exception {
    boolean hasDatabase = settings.scenario().hasDatabase();
    int server = settings.server();
    if (settings.library() == Library.QUORATE && settings.scenario().hasLedger()) {
      return new TypedServer(settings, server);
    }
    return switch (settings.library()) {
      case QUORATE ->
        hasDatabase ? new QuorateDatabase(settings, server) : new QuorateServer(settings, server);
      case JGROUPS_RAFT -> new JGroupsServer(settings, server);
      case SOFA_JRAFT ->
        hasDatabase
            ? new JRaftDatabase(settings, server)
            : new JRaftServer(settings, server, options -> {});
      case AERON -> new AeronServer(settings, server);
      case RATIS, RATIS_NETTY -> new RatisServer(settings, server);
    };
  }

  /** Gives the shutdown hook of a profiler some time. That of SOFAJRaft can wait for its peers. */
  @Override
  public void close() {
    long seconds = settings.library() == Library.SOFA_JRAFT ? 0 : EXIT_SECONDS;
    CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Runnable::run)
        .execute(() -> Runtime.getRuntime().halt(0));
  }

  /** Returns how often the server has synced its log. */
  public long syncs() {
    return target.syncs();
  }

  /** Prepares a round of the log cleaner. */
  public void prepare(Load load) {
    target.prepare(load);
  }

  /** See {@link Target#setResting}. */
  public void setResting(boolean isResting) {
    target.setResting(isResting);
  }

  public Background background() {
    return background;
  }

  public DatabaseServer server() {
    return (DatabaseServer) target;
  }

  public long applied() {
    return target.applied();
  }

  /** Starts a backup of the leader's database, in a process without servers. */
  public CompletableFuture<?> backup(String file) {
    return ((BackupClient) target).backup(Path.of(file));
  }

  /** The call may change the server; see {@link Target#isReady}. */
  public State state() {
    if (!target.isReady()) {
      return State.NOT_READY;
    }
    return target.takesLoad() ? State.TAKES_LOAD : State.READY;
  }

  /** Measures a load after a lead-in. */
  public LoadResult run(Load load, Duration leadIn, Duration duration) throws InterruptedException {
    if (load.isOnAllServers()) {
      target.prepare(load);
      return new WaitingCallers(target, load).measure(leadIn, duration);
    }
    LoadLoop loop = switch (load.kind()) {
      case IN_FLIGHT -> LoadLoop.closed(target::send, load.amount(), load.commandBytes());
      case READ -> LoadLoop.closed(command -> target.read(), load.amount(), 0);
      case POISSON -> LoadLoop.poisson(target::send, load.amount(), load.commandBytes());
      case PER_SECOND -> LoadLoop.open(target::send, load.amount(), load.commandBytes());
      default -> throw new IllegalArgumentException(load + " is an event");
    };
    loop.run(leadIn);
    loop.measure(duration);
    return loop.finish();
  }

  /** Runs a load that is an {@linkplain Load#isEvent event}, and returns its figures. */
  public Map<Metric, Double> runEvent(Load load) throws Exception {

    return switch (load.kind()) {
      case CLEANER -> CleanerRound.measure(settings, ((QuorateServer) target).firstGroup(), load);
      case TRANSFER ->
        SnapshotTransfer.measure(Path.of(settings.directory()), Duration.ofMillis(load.amount()));

      default -> throw new IllegalArgumentException(load + " is no event");
    };
  }
}
