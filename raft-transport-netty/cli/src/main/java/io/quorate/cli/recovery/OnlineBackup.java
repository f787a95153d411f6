// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import io.quorate.RaftException;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.backup.Backup;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.SplitBrain;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The download of a snapshot from a running group.
 *
 * @param server server that takes the snapshot, or null if the client chooses one
 * @param wayOut what the user can add to the command if there is no quorum
 * @param timeout longest wait for an election
 */
record OnlineBackup(
    @Nullable NodeId server, boolean requiresQuorum, String wayOut, Duration timeout) {
  /** A step before a backup that no quorum confirms. */
  interface Note {
    void write() throws IOException;
  }

  /** Writes the backup of a running group, with a quorum if there is one. */
  Backup download(
      RaftClient<Bytes, Bytes> client, List<ServerReport> known, Path target, Note unconfirmed)
      throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    List<ServerReport> reports = known;
    while (!hasLeader(reports) && mayElect(reports) && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
      reports = Waits.join(client.reports());
    }
    if (requiresQuorum || hasLeader(reports)) {
      try {
        return Waits.join(server == null ? client.backup(target) : client.backup(target, server));
      } catch (CompletionException e) {
        if (e.getCause() instanceof RaftException && !hasLeader(reports)) {
          throw new IllegalStateException(
              (mayElect(reports) ? "the voters have no leader" : "no quorum of the voters answers")
                  + ", so none can confirm the state. Run \"quorate status\", or add " + wayOut
                  + " that may lack writes",
              e);
        }
        // The quorum may have been lost just now.
        if (requiresQuorum
            || !(e.getCause() instanceof RaftException)
            || mayElect(Waits.join(client.reports()))) {
          throw e;
        }
      }
    }
    unconfirmed.write();
    return Waits.join(
        server == null ? client.backupLocalState(target) : client.backupLocalState(target, server));
  }

  private static boolean hasLeader(List<ServerReport> reports) {
    return reports.stream().anyMatch(report -> report.status().leader() != null);
  }

  /** Returns whether a quorum of the voters answers. */
  private static boolean mayElect(List<ServerReport> reports) {
    List<NodeId> running = reports.stream()
        .map(ServerReport::status)
        .filter(
            status -> status.stopReason() == null && !status.lostDisk() && status.lastIndex() > 0)
        .map(RaftStatus::self)
        .toList();
    return SplitBrain.isQuorum(running, ClusterStatus.best(reports).configuration());
  }
}
