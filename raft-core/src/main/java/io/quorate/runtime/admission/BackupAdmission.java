// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admission;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftException;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotFailedException;
import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupWriter;
import io.quorate.concurrent.RequestFuture;
import io.quorate.core.api.DigestVerdicts;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.health.DivergenceFindings;
import io.quorate.runtime.snapshot.BackupSource;
import io.quorate.runtime.snapshot.PendingSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * Decides whether a backup may begin, and takes its snapshot.
 *
 * @param admission entrance for the read and the snapshot that a backup needs
 * @param source keeps the snapshot, and reads its parts
 */
public record BackupAdmission(NodeContext node, Admission<?, ?> admission, BackupSource source) {
  /** Writes a backup to a file of this server. */
  public CompletableFuture<Backup> writeTo(Path file) {
    requireNonNull(file, "file");
    try {
      BackupWriter.requireNew(file);
      return begin(false, ReadConsistency.LINEARIZABLE)
          .thenCompose(backup -> source.write(backup, file));
    } catch (IOException | RaftException e) {
      return RequestFuture.failed(e);
    }
  }

  /**
   * Takes a snapshot that contains every command that a read of this consistency sees.
   *
   * @param isNamed whether an operator wants the state of this server even if it is marked as
   *     diverged
   */
  public CompletableFuture<Backup> begin(boolean isNamed, ReadConsistency consistency) {
    Runnable check = isNamed ? () -> {} : this::requireNoDivergence;
    source.requireRoom();
    check.run();
    return admission
        .readForOperator(() -> true, consistency)
        .thenCompose(upToDate -> admission.snapshot(PendingSnapshot.Purpose.BACKUP))
        .thenApply(snapshot -> {
          check.run(); // The verdict may have come while the snapshot was written.
          return source.begin(snapshot.lastIncluded());
        });
  }

  private void requireNoDivergence() {
    DigestVerdicts verdicts = node.core().verdicts();
    if (verdicts.withheld()) {
      throw new SnapshotFailedException(DivergenceFindings.problem(node.self(), verdicts.own())
          + ". Back up another server. If this state is the right one, name the server (quorate"
          + " backup --from), or transfer the leadership to it first");
    }
  }
}
