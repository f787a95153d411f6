// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Kills a leader and starts it again, over and over. All servers run for a while in between. */
final class LeaderKiller implements Runnable {
  private static final long PAUSE_MILLIS = 5_000;
  private static final long DEAD_MILLIS = 1_000;

  private final Cluster cluster;
  private final CountDownLatch end;
  private final Report report;

  LeaderKiller(Cluster cluster, CountDownLatch end, Report report) {
    this.cluster = cluster;
    this.end = end;
    this.report = report;
  }

  @Override
  public void run() {
    try {
      for (int round = 0; !end.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS); round++) {
        Group group = round % 2 == 0 ? Group.STORE : Group.STRUCTURES;
        Optional<ServerStatus> leader = cluster.awaitLeader(group);
        if (leader.isPresent()) {
          Server server = cluster.server(leader.get().server());
          report.fault("kill -9 of the leader", server);
          server.kill();
          Thread.sleep(DEAD_MILLIS);
          server.start();
          cluster.awaitAll();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException e) {
      report.problem("the leader could not be killed or started: " + e);
    }
  }
}
