// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.model.LogEntry;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.durable.LightSnapshots;
import io.quorate.runtime.snapshot.SnapshotParts;
import io.quorate.runtime.snapshot.SnapshotWriter;
import io.quorate.session.SessionTableSnapshot;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The light snapshot that a node with a database takes before it closes. Only snapshots keep the
 * results of idempotency keys, and a database does not get its commands again after a restart. The
 * applier applies nothing after this snapshot, or further results would be lost. A light snapshot
 * has these results and the sessions, and only refers to the database for the state.
 *
 * <p>The closing thread calls {@link #request} and waits for {@link #ended}. The applier sees the
 * request, and calls either {@link #take}, once, or {@link #skip}. An exception that ends the
 * applier calls {@code skip} too, and so does the closing thread if there is no need or no applier.
 *
 * <p>The snapshot compacts the log, because frequent restarts would otherwise keep a snapshot from
 * ever becoming due. A diverged or unchecked state gets no such snapshot, because a rollback needs
 * its log.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
final class ShutdownSnapshot {
  private final CoreHandle coreHandle;
  private final CommandApplier<?, ?> commands;
  private final SnapshotParts snapshots;

  /** Null unless the state is in a database and the application uses keys. */
  private final @Nullable LightSnapshots light;

  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile boolean isRequested;
  private volatile boolean isWithWriter;

  ShutdownSnapshot(
      CoreHandle coreHandle,
      CommandApplier<?, ?> commands,
      SnapshotParts snapshots,
      @Nullable LightSnapshots light) {
    this.coreHandle = coreHandle;
    this.commands = commands;
    this.snapshots = snapshots;
    this.light = light;
  }

  /** Asks for the snapshot, and returns whether the node may need one. For any thread. */
  boolean request() {
    isRequested = light != null && coreHandle.status().stopReason() == null;
    return isRequested;
  }

  boolean isRequested() {
    return isRequested;
  }

  /** Returns a future that completes when the snapshot is stored, or if there will be none. */
  CompletableFuture<Void> ended() {
    return ended;
  }

  /**
   * Takes the snapshot if the newest one lacks a result. A diverged state gets none, because it
   * would replace the entries from which the right release can rebuild the state.
   *
   * @param failed the command that has thrown here and still waits for the leader's outcome, or
   *     null. The snapshot ends before it.
   */
  void take(@Nullable LogEntry failed) {
    if (light == null
        || commands.lastResultIndex() <= coreHandle.status().snapshot().index()
        || coreHandle.verdicts().withheld()) {
      skip();
      return;
    }
    SessionTableSnapshot sessions =
        failed == null ? commands.sessions().capture() : commands.sessions().captureBefore(failed);
    snapshots.writeLast(
        new SnapshotWriter.Task(commands.last().index(), sessions, null, light::sync, List.of()),
        ended);
    isWithWriter = true;
  }

  /** Notes that there will be no snapshot, unless the writer already has it. */
  void skip() {
    if (!isWithWriter) {
      ended.complete(null);
    }
  }
}
