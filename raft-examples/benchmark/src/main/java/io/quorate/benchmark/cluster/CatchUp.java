// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import static io.quorate.benchmark.cluster.Steps.tell;

import io.quorate.benchmark.database.Database;
import io.quorate.benchmark.database.LargeState;
import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.engine.LoadResult;
import io.quorate.benchmark.host.Host;
import io.quorate.benchmark.host.HostSettings;
import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.host.Scenario;
import io.quorate.benchmark.results.Metric;
import io.quorate.examples.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** One turn in which a large database goes to a new server, a backup or a plain copy. */
public final class CatchUp {
  private static final double MEBIBYTE = 1 << 20;

  /** The headers that precede the content of a snapshot are smaller. */
  private static final int FIRST_BYTES = 32 << 10;

  /** The threads that write the logs. Linux counts whole folios of the page cache for each sync. */
  private static final String LOG_WRITERS = "quorate-n0-log.*|JRaft-LogManage";

  private final Map<Metric, Double> figures = new EnumMap<>(Metric.class);
  private final Cluster cluster;
  private final ChildJvm<Host> leader;
  private final LargeState state;
  private final Load load;
  private final DiskGrowth leaderDisk;

  private interface Transfer {
    void run(long beginNanos) throws IOException, InterruptedException;
  }

  private CatchUp(Cluster cluster, ChildJvm<Host> leader, LargeState state, Load load)
      throws IOException {
    this.cluster = cluster;
    this.leader = leader;
    this.state = state;
    this.load = load;
    this.leaderDisk = new DiskGrowth(cluster.directoryOf(leader));
  }

  /** Returns the figures, after it has checked and deleted the received state. */
  public static Map<Metric, Double> measure(Cluster cluster, LargeState state, Load load)
      throws IOException, InterruptedException {
    cluster.beginTurn();
    ChildJvm<Host> leader = cluster.awaitReady().first();
    tell(leader, host -> host.server().compactLog());
    cluster.awaitQuiet();
    CatchUp turn = new CatchUp(cluster, leader, state, load);
    HostSettings receiver = cluster.newServer();
    Path target = Files.createDirectories(receiver.directory(receiver.server()));
    if (cluster.candidate().scenario() == Scenario.PLAIN_COPY) {
      turn.besideCommands(begin -> state.copyTo(target.resolve("copy")));
    } else if (load.kind() == Load.Kind.BACKUP) {
      turn.backUp(target);
    } else {
      turn.addLearner(receiver, target);
    }
    Directories.delete(target);
    turn.figures.put(Metric.UNSETTLED, cluster.endTurn() ? 0.0 : 1.0);
    return turn.figures;
  }

  private void addLearner(HostSettings settings, Path directory)
      throws IOException, InterruptedException {
    ChildJvm<Host> learner = cluster.start(settings);
    DiskGrowth received = new DiskGrowth(directory.resolve("raft/snapshots"));
    besideCommands(begin -> {
      tell(leader, host -> host.background().watch(host.server().addLearner(settings)));
      long firstBytes = await(
          "the first bytes", () -> !restores(learner).isEmpty() || received.sample() > FIRST_BYTES);
      await("the restore", () -> !restores(learner).isEmpty());
      // The second pass waits for the commands that came during the first.
      for (int pass = 0; pass < 2; pass++) {
        long count = count(leader);
        await("the rest of the log", () -> count(learner) >= count);
      }
      Database.Restore restore = restores(learner).get(0);
      firstBytes = Math.min(firstBytes, restore.beginNanos());
      note(Metric.CAPTURE_SECONDS, begin, firstBytes);
      note(Metric.TRANSFER_SECONDS, firstBytes, restore.beginNanos());
      note(Metric.RESTORE_SECONDS, restore.beginNanos(), restore.endNanos());
      note(Metric.REPLAY_SECONDS, restore.endNanos(), System.nanoTime());
    });
    figures.put(Metric.RECEIVER_MEMORY, Proc.peakMebibytes(learner.pid()));
    long checksum = learner.call(host -> host.server().database().checksum());
    require(
        checksum == state.checksum() && count(learner) <= count(leader),
        "the new server has another state than the leader");
    await("the new configuration", () -> leader.call(host -> host.background().isAnswered()));
    tell(leader, host -> host.server().removeLearner(settings).join());
    learner.close();
  }

  /** The client verifies the checksum of the backup. */
  private void backUp(Path directory) throws IOException, InterruptedException {
    ChildJvm<Host> client = cluster.start(cluster.settings(HostSettings.CLIENT));
    DiskGrowth received = new DiskGrowth(directory);
    String file = directory.resolve("backup").toString();
    besideCommands(begin -> {
      tell(client, host -> host.background().watch(host.backup(file)));
      Steps.Condition isDone = () -> client.call(host -> host.background().isAnswered());
      long firstBytes =
          await("the first bytes", () -> isDone.holds() || received.sample() > FIRST_BYTES);
      note(Metric.CAPTURE_SECONDS, begin, firstBytes);
      note(Metric.TRANSFER_SECONDS, firstBytes, await("the backup", isDone));
    });
    figures.put(Metric.RECEIVER_MEMORY, Proc.peakMebibytes(client.pid()));
    require(Files.size(Path.of(file)) >= load.amount() * MEBIBYTE, "the backup is too small");
    client.close();
  }

  private void besideCommands(Transfer transfer) throws IOException, InterruptedException {
    List<Long> pid = List.of(leader.pid());
    long checkpoints = checkpoints();
    long written = Proc.writtenBytes(pid);
    long logged = Proc.writtenBytes(leader.pid(), LOG_WRITERS);
    Machine machine = Machine.beside(cluster.pids());
    tell(leader, host -> host.background().startWrites());
    long begin = System.nanoTime();
    transfer.run(begin);
    note(Metric.SECONDS, begin, System.nanoTime());
    LoadResult commands = leader.call(host -> host.background().stopWrites());
    figures.putAll(Machine.beside(cluster.pids()).since(machine));
    figures.remove(Metric.IDLE_CORES); // It would include the receiver.
    figures.put(Metric.P50_MILLIS, commands.millis(50));
    figures.put(Metric.P99_MILLIS, commands.millis(99));
    figures.put(Metric.FAILED, (double) commands.failed());
    long forLog = Proc.writtenBytes(leader.pid(), LOG_WRITERS) - logged;
    figures.put(Metric.LEADER_LOGGED, forLog / MEBIBYTE);
    figures.put(Metric.LEADER_WRITTEN, (Proc.writtenBytes(pid) - written - forLog) / MEBIBYTE);
    figures.put(Metric.LEADER_DISK, leaderDisk.sample() / MEBIBYTE);
    figures.put(Metric.LEADER_MEMORY, Proc.peakMebibytes(leader.pid()));
    if (cluster.candidate().scenario() == Scenario.DATABASE) {
      require(checkpoints() > checkpoints, "the leader has sent the snapshot of an earlier turn");
      figures.put(Metric.CHECKPOINTS, (double) (checkpoints() - checkpoints));
    }
  }

  private long await(String what, Steps.Condition condition)
      throws IOException, InterruptedException {
    Duration limit = Duration.ofSeconds(120 + load.amount() / 10);
    return Steps.await(what + " of " + cluster.candidate().name(), limit, () -> {
      leaderDisk.sample();
      return condition.holds();
    });
  }

  private long checkpoints() {
    return leader.call(host -> host.server().database().checkpoints());
  }

  private static long count(ChildJvm<Host> server) {
    return server.call(host -> host.server().database().count());
  }

  private static List<Database.Restore> restores(ChildJvm<Host> server) {
    return server.call(host -> host.server().database().restores());
  }

  private void note(Metric metric, long beginNanos, long endNanos) {
    figures.put(metric, (endNanos - beginNanos) / 1e9);
  }

  private void require(boolean condition, String failure) {
    if (!condition) {
      throw new IllegalStateException(cluster.candidate().name() + ": " + failure);
    }
  }
}
