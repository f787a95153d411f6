// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Tests one new cluster. Clients use the cluster while faults happen. At the end, the cluster must
 * recover, and the histories of the clients must be linearizable.
 */
final class Run {
  private static final int CLIENTS = 8;
  private static final int STRUCTURES_CLIENTS = 4;
  private static final int CONTENDED_LOCKS = 3;
  private static final long PROGRESS_SECONDS = 20;
  private static final int RECOVERY_SECONDS = 90;

  private final Path directory;
  private final Campaign.Options options;
  private final long seed;
  private final Report report;
  private final PrintStream out;
  private final CountDownLatch end = new CountDownLatch(1);

  Run(Path directory, Campaign.Options options, long seed, Report report, PrintStream out) {
    this.directory = directory;
    this.options = options;
    this.seed = seed;
    this.report = report;
    this.out = out;
  }

  /** Runs the cluster for this time and reports all problems. */
  void run(long seconds) throws IOException, InterruptedException {
    Files.createDirectories(directory);
    Settings drawn = Settings.draw(new Random(seed));
    Settings settings = options.leaderKills() ? drawn.withLongestTimeout() : drawn;
    report.note("seed " + seed + ", settings " + settings);
    Histories histories = new Histories(directory);
    try (Cluster cluster = new Cluster(directory, settings, report)) {
      if (cluster.smallDisk().isEmpty()) {
        out.println("skipped: full disks, because only root can mount a small file system");
      }
      cluster.start();
      awaitFirstLeader(cluster);
      report.writesBegin();
      Client.Shared shared = new Client.Shared(
          cluster, settings, Key.Pool.ofStore(), histories, options.localReads(), end, report);
      List<Thread> threads = new ArrayList<>();
      for (int client = 0; client < CLIENTS; client++) {
        threads.add(start(new Client(client, shared, seed)));
      }
      Key.Pool structures = Key.Pool.ofStructures();
      for (int client = CLIENTS; client < CLIENTS + STRUCTURES_CLIENTS; client++) {
        threads.add(start(new StructuresClient(client, shared, structures, seed)));
      }
      Random turns = new Random(seed);
      for (int lock = 0; lock < CONTENDED_LOCKS; lock++) {
        Contenders contenders = new Contenders("contended-" + lock, end, report);
        threads.add(start(contenders.client(cluster, settings, new Random(turns.nextLong()))));
        threads.add(start(contenders.client(cluster, settings, new Random(turns.nextLong()))));
      }
      Operator operator = new Operator(cluster, end, report, ~seed);
      Thread operating;
      if (options.leaderKills()) {
        operating = start(new LeaderKiller(cluster, end, report));
      } else {
        threads.add(start(new FaultInjector(cluster, end, report, seed)));
        operating = start(operator);
      }
      awaitEnd(seconds);
      for (Thread thread : threads) {
        thread.join();
      }
      cluster.heal();
      operating.join();
      operator.replaceLostDisks();
      requireRecovery(cluster, Group.STORE, leader -> leader.ask("write end 1"));
      try (StructureRequests remote = StructureRequests.remote(cluster, settings)) {
        requireRecovery(cluster, Group.STRUCTURES, leader -> remote.ask("add end 1"));
      }
      cluster.servers().forEach(Server::reportLateRequests);
    }
    histories.check(report);
    if (options.leaderKills()) {
      report.requireSuccess();
    }
  }

  /** Otherwise a short run could be over before the servers have started. */
  private void awaitFirstLeader(Cluster cluster) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(RECOVERY_SECONDS);
    while (cluster.awaitLeader(Group.STORE).isEmpty()
        || cluster.awaitLeader(Group.STRUCTURES).isEmpty()) {
      if (System.nanoTime() - deadline >= 0) {
        throw new AssertionError("the new cluster has no leader: " + report.problems());
      }
    }
  }

  private static Thread start(Runnable task) {
    Thread thread = new Thread(task, task.getClass().getSimpleName());
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private void awaitEnd(long seconds) throws InterruptedException {
    for (long left = seconds; left > 0; left -= PROGRESS_SECONDS) {
      out.println("seed " + seed + ", " + left + " s left: " + report.progress());
      if (end.await(Math.min(left, PROGRESS_SECONDS), TimeUnit.SECONDS)) {
        return;
      }
    }
    end.countDown();
  }

  /** Checks that a write succeeds and that all members have the same state after it. */
  private void requireRecovery(
      Cluster cluster, Group group, Function<Server, CompletableFuture<String>> write)
      throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(RECOVERY_SECONDS);
    boolean hasWritten = false;
    while (System.nanoTime() < deadline) {
      Optional<ServerStatus> leader = cluster.awaitLeader(group);
      if (leader.isPresent() && !hasWritten) {
        String answer = write.apply(cluster.server(leader.get().server())).join();
        hasWritten = answer.startsWith("ok");
      } else if (leader.isPresent() && haveSameState(cluster.statuses(group), leader.get())) {
        return;
      }
      Thread.sleep(100);
    }
    report.problem(group + ": "
        + (hasWritten
            ? "the states of the members differ: "
            : "no write succeeded after the faults: ")
        + cluster.statuses(group));
  }

  private static boolean haveSameState(List<ServerStatus> statuses, ServerStatus leader) {
    return leader.members().stream()
        .allMatch(member -> statuses.stream()
            .anyMatch(status -> status.server().equals(member)
                && status.applied() == leader.committed()
                && status.digest().equals(leader.digest())));
  }
}
