// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.SnapshotFailedException;
import io.quorate.StateMachine;
import io.quorate.StateMachine.Capture;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.SnapshotNeed;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.FirstSnapshots;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.QuorumMonitor;
import io.quorate.runtime.durable.FullSnapshotDemand;
import io.quorate.runtime.durable.LightSnapshots;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.snapshot.AbsenceRetention;
import io.quorate.runtime.snapshot.Compaction;
import io.quorate.runtime.snapshot.PendingSnapshot;
import io.quorate.runtime.snapshot.SnapshotContent;
import io.quorate.runtime.snapshot.SnapshotParts;
import io.quorate.runtime.snapshot.SnapshotWriter;
import io.quorate.runtime.trigger.AdaptiveSchedule;
import io.quorate.runtime.trigger.SnapshotStagger;
import io.quorate.runtime.trigger.SnapshotTrigger;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.NodeFailure;
import io.quorate.session.SessionTable;
import io.quorate.session.SessionTableSnapshot;
import io.quorate.spi.SnapshotStore;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Captures and restores the state of the state machine, on the thread of the applier. */
public final class StateCapture {
  private static final SafeLogger LOG = SafeLogger.limited(StateCapture.class);

  private final StateMachine<?, ?> stateMachine;
  private final CommandApplier<?, ?> commands;
  private final @Nullable SnapshotStore store;
  private final CoreHandle coreHandle;
  private final CallbackExecutor callbacks;
  private final SnapshotParts snapshots;
  private final Compaction compaction;
  private final SnapshotTrigger trigger;

  /** Null unless the state is in a database. */
  private final @Nullable LightSnapshots light;

  private final @Nullable AbsenceRetention absence;
  private boolean isPostponed;

  /** Time for which a copy stays the newest snapshot, so that the core can begin to send it. */
  private final long copyNanos;

  private final List<PendingSnapshot> requested = new ArrayList<>();
  private long applied;

  /** Index of the newest snapshot that this object knows. */
  private long newest;

  private final FullSnapshotDemand copies = new FullSnapshotDemand();
  private final QuorumMonitor quorum;
  private final FirstSnapshots first;

  /** The last attempt has captured the state. */
  private boolean isAttemptCopy;

  /** The last attempt is for the backup of a diverged state, and becomes no snapshot. */
  private boolean isAttemptPrivate;

  /** A capture is being written. */
  private boolean writing;

  /** A request or a need has caused the last attempt. */
  private boolean isAttemptAsked;

  /**
   * The next snapshot that succeeds compacts the log. A backup, and a copy of a database that only
   * another server needs, leave the log alone, or they would shorten the change feed.
   */
  private boolean owesCompaction;

  /** The last snapshot was such a copy. */
  private boolean hasKeptLog;

  /** The last value that {@link #reportAwaited} has told. */
  private boolean isAwaited;

  /** The server needs a new snapshot to compact its log. */
  private boolean needed;

  /** This server can never take a snapshot. */
  private boolean impossible;

  /**
   * The node has started from a light snapshot, which it cannot send to its witness. If every
   * restart came before the next snapshot is due, the witness could never shorten its log.
   */
  private boolean owesCopy;

  /** A snapshot has replaced the state, and the trigger does not know that yet. */
  private boolean wasRestored;

  StateCapture(
      NodeContext node,
      StateMachine<?, ?> stateMachine,
      CommandApplier<?, ?> commands,
      SnapshotParts snapshots,
      CallbackExecutor callbacks,
      RestoredState restored,
      @Nullable LightSnapshots light) {
    this.light = light;
    this.absence = light == null ? null : new AbsenceRetention(node.core(), snapshots, light);
    this.quorum = new QuorumMonitor(Durations.nanos(node.config().electionTimeout()));
    this.copyNanos = 3 * Durations.nanos(node.config().electionTimeout());
    this.stateMachine = stateMachine;
    this.commands = commands;
    this.store = snapshots.store();
    this.coreHandle = node.core();
    this.first = new FirstSnapshots(
        coreHandle,
        Durations.nanos(node.config().electionTimeout()),
        snapshots.compaction()::lastReplaced);
    this.callbacks = callbacks;
    this.snapshots = snapshots;
    this.compaction = snapshots.compaction();
    compaction.onStart(restored.backlog().entries(), restored.backlog().bytes());
    this.applied = restored.start().lastApplied();
    CoreStatus status = coreHandle.status();
    this.newest = status.snapshot().index();
    this.owesCopy = restored.start().isSnapshotLight()
        && status.configuration().members().stream()
            .anyMatch(member -> status.configuration().member(member).isWitness());
    // What a backup has left in the log counts too, or restarts could put off compaction for ever.
    long kept = Math.max(
        0, newest - node.config().snapshots().trailingEntries() - status.base().index());
    SnapshotTrigger.Backlog after = restored.backlog();
    this.trigger = new SnapshotTrigger(
        SnapshotStagger.of(node.config().snapshots(), coreHandle.id()),
        status.self(),
        new ScheduleFacts(coreHandle, snapshots),
        new SnapshotTrigger.Backlog(
            after.entries() + kept, after.bytes(), after.replayed(), after.age()),
        node.workers().nanoTime());
  }

  /**
   * Notes that entries have been applied.
   *
   * @param last index of the last one
   * @param weight weight of all of them together
   */
  void onApplied(long last, int entries, long weight) {
    applied = last;
    trigger.onApplied(entries, weight);
    compaction.onApplied(last, entries, weight);
  }

  /** Adds a user's request for a snapshot of the current state or a later one. */
  void onRequest(PendingSnapshot request) {
    requested.add(request);
  }

  /** Notes that the server itself needs a new snapshot. A witness can only wait for a leader's. */
  void onNeeded(SnapshotNeed need, long now) {
    if (light != null && store == null && need instanceof SnapshotNeed.Copy) {
      newMembers().forEach(id -> first.waive(id, "the leader has no snapshot store"));
    } else if (!(stateMachine instanceof NoStateMachine)) {
      boolean mayBeLight = need instanceof SnapshotNeed.Compaction;
      needed |= mayBeLight;
      if (!mayBeLight && light != null) {
        snapshots.meter().onCopyNeeded(now);
      }
      copies.onReleased(snapshots.releasedIndex());
      copies.add(
          need,
          now,
          () -> quorum.isShort(coreHandle.status(), now) || !newMembers().isEmpty());
    }
  }

  /** Notes that the writer has finished its work on the last capture. */
  void onCaptureDone(long index, boolean written, long now) {
    writing = false;
    if (isAttemptPrivate) {
      return;
    }
    if (written) {
      newest = Math.max(newest, index);
      endInterval();
      commands.sessions().forgetSkipped(coreHandle.status().base().index());
      if (isAttemptCopy) {
        copies.onWritten(index);
        first.onCopied();
        snapshots.meter().onCopyEnded(true);
      }
      if (isAttemptCopy && light != null) {
        trigger.postpone(now + copyNanos);
      }
    } else {
      onFailed(now);
    }
  }

  /**
   * Lets the trigger count from the last attempt, so that a transfer has a whole interval in which
   * it can resume. Only the first of several copies does so, or the log could grow without limit.
   */
  private void endInterval() {
    if (owesCompaction || !hasKeptLog) {
      trigger.onTaken();
    }
    if (owesCompaction && absence != null) {
      absence.onCompaction();
    }
    hasKeptLog = !owesCompaction;
    owesCompaction = false;
  }

  /** Notes a failed attempt. A copy for others that fails must not stop the light snapshots. */
  private void onFailed(long now) {
    boolean isForOthers = isAttemptCopy && isAttemptAsked;
    if (isForOthers) {
      snapshots.meter().onCopyEnded(false);
      List<NodeId> waiting = newMembers();
      copies.onFailed(now, waiting.isEmpty() ? copyNanos : first.pauseNanos());
      waiting.forEach(id -> first.onFailed(id, "the state could not be copied", now));
    }
    if (!isForOthers || light == null) {
      trigger.onFailed(now);
    }
  }

  private List<NodeId> newMembers() {
    return light == null ? List.of() : first.waiting();
  }

  /** Returns the time at which a snapshot may be due although nothing more was applied. */
  long deadline(long now) {
    trigger.setFailing(snapshots.meter().whyFailing() != null);
    if (isPostponed) {
      return now + AbsenceRetention.REVIEW_NANOS;
    }
    return writing || impossible ? Long.MAX_VALUE : trigger.deadline(applied);
  }

  /** Captures the state if a snapshot is due and the last capture has been written. */
  void captureIfDue(long now) {
    if (wasRestored) {
      wasRestored = false;
      trigger.onReceived(Math.max(0, applied - newest), now);
    }
    if (owesCopy && coreHandle.status().role() == RaftRole.LEADER) {
      owesCopy = false;
      copies.add(new SnapshotNeed.Copy(coreHandle.status().snapshot().index()), now, () -> false);
    }
    trigger.setFailing(snapshots.meter().whyFailing() != null);
    boolean isDue = !impossible && trigger.isDue(applied, now);
    long overdueBytes = isDue && !writing ? trigger.overdueBytes(now) : -1;
    isPostponed = absence != null && absence.postpones(overdueBytes, now);
    boolean due = needed || copies.isOpen() || (isDue && !isPostponed);
    if (writing || !(due || !requested.isEmpty())) {
      return;
    }
    if (requested.isEmpty() && isHeldBack()) {
      needed = false;
      copies.take(now);
      trigger.onFailed(now);
      return;
    }
    // A full disk must first be freed. The core repeats its request for a copy.
    boolean isCopyAsked = !requested.isEmpty() || (copies.isOpen() && !(needed && isDiskShort()));
    boolean asked = needed || isCopyAsked;
    boolean isCopy = light == null || isCopyAsked || light.needsCopies();
    boolean isOrdered = !requested.stream().allMatch(PendingSnapshot::isForBackup);
    // A database keeps its state at a restart anyway.
    isAttemptPrivate = light == null && !isOrdered && isHeldBack();
    owesCompaction |=
        (light == null && due) || needed || isOrdered || trigger.isLimitReached(applied, now);
    needed = false;
    copies.take(now);
    isAttemptAsked = asked;
    trigger.onBegun(now);
    if (store == null) {
      refuse("the node has no snapshot store (RaftNode.Builder.snapshots)");
    } else if (applied == 0) {
      failRequests("nothing has been applied yet");
    } else if (!asked && coreHandle.status().snapshot().index() > newest) {
      // In the meantime, the designated server has sent a snapshot.
      CoreStatus status = coreHandle.status();
      newest = status.snapshot().index();
      owesCompaction = false;
      trigger.onReceived(Math.max(0, applied - newest), now);
      commands.sessions().forgetSkipped(status.base().index());
    } else if (isCopy && (isCopyAsked || !isDiskShort())) {
      capture(now, commands.sessions().capture(), requested);
    } else if (applied > newest) {
      write(null, commands.sessions().capture(), requested);
    } else {
      // A light snapshot would replace a copy of the same state.
      if (owesCompaction) {
        compaction.compactBefore(newest);
      }
      endInterval();
      snapshots.meter().onUpToDate();
    }
  }

  /**
   * Copies a state in a database while the outcome of its next command is open, if another server
   * needs that. The vote on the command may wait for that server, which a light snapshot cannot
   * bring up to date.
   */
  void copyBefore(LogEntry failed, long now) {
    if (!writing && !impossible && store != null && copies.isOpenAt(failed.index() - 1)) {
      applied = failed.index() - 1;
      copies.take(now);
      isAttemptAsked = true;
      isAttemptPrivate = false;
      trigger.onBegun(now);
      capture(now, commands.sessions().captureBefore(failed), new ArrayList<>());
    }
  }

  void captureFor(StateForRules request) {
    request.capture(stateMachine, commands.position(coreHandle.id()));
  }

  /** Returns whether only a light snapshot can free the disk, because a copy needs room. */
  private boolean isDiskShort() {
    return light != null && coreHandle.status().diskFull();
  }

  /** Returns whether a user, another server or a full disk waits for the next capture. */
  boolean isAsked() {
    return needed || copies.isOpen() || !requested.isEmpty();
  }

  /**
   * Tells the pace of the server whether somebody waits for a snapshot.
   *
   * @param canProceed false if the applier has ended or waits, which may take for ever
   */
  void reportAwaited(boolean canProceed) {
    boolean now = canProceed && (isAsked() || (writing && isAttemptAsked));
    if (now != isAwaited) {
      isAwaited = now;
      snapshots.setAwaited(now);
    }
  }

  /**
   * Returns whether the state is marked as diverged. A snapshot would replace the entries from
   * which a restart with the right release can rebuild it. A full disk or a very long log needs one
   * nevertheless, because it would stop the other groups of this server too.
   */
  private boolean isHeldBack() {
    return coreHandle.verdicts().withheld()
        && !coreHandle.status().diskFull()
        && !trigger.isFarOverdue();
  }

  private void capture(long now, SessionTableSnapshot sessions, List<PendingSnapshot> served) {
    isAttemptCopy = true;
    Capture capture;
    try {
      capture = stateMachine.snapshot(commands.position(coreHandle.id()));
      if (capture == null && light != null) {
        throw new IllegalStateException(
            "snapshot(position) has returned null, so no other server can get the state");
      }
    } catch (Throwable e) {
      Failures.log(LOG, "the state machine failed to capture its state", e);
      snapshots.meter().onFailed(Failures.describe(e));
      onFailed(now);
      failRequests("the state machine failed to capture its state: " + Failures.describe(e));
      return;
    }
    if (capture == null) {
      copies.onFailed(now, copyNanos);
      refuse("the state machine does not implement snapshot()");
      return;
    }
    write(capture, sessions, served);
    if (!writing) {
      release(capture);
    }
  }

  /** Queues a snapshot for the writer. It is light if there is no capture. */
  private void write(
      @Nullable Capture capture, SessionTableSnapshot sessions, List<PendingSnapshot> served) {
    BooleanSupplier sync = light == null ? () -> true : light::sync;
    isAttemptCopy = capture != null;
    writing = snapshots.write(
        new SnapshotWriter.Task(applied, sessions, capture, sync, List.copyOf(served))
            .compactingIf(owesCompaction)
            .privateIf(isAttemptPrivate)
            .keptIf(capture != null && light != null && !light.needsCopies()));
    served.clear();
  }

  /** Releases a capture that nobody will write, because the node is being closed. */
  private static void release(Capture capture) {
    try {
      capture.close();
    } catch (Throwable e) {
      Failures.log(LOG, "a capture could not be released", e);
    }
  }

  /** Fails the requests because this server can never take a snapshot. */
  private void refuse(String reason) {
    if (!impossible) {
      impossible = true;
      LOG.warn("the log of {} grows without limit: {}", coreHandle.id(), reason);
    }
    if (!isAttemptAsked) {
      snapshots.meter().onImpossible(reason);
    }
    failRequests(reason);
  }

  /** Fails the requests that wait for a capture. */
  void failRequests(String reason) {
    for (PendingSnapshot request : requested) {
      callbacks.fail(request, new SnapshotFailedException(reason));
    }
    requested.clear();
  }

  /** Stops the node unless a snapshot may repair its state, which contains a failed command. */
  void requireStore() throws NodeFailure {
    commands
        .undone()
        .beforeAwaitingSnapshot(
            coreHandle.healthFacts().undoneCommand(),
            store != null,
            commands.position(coreHandle.id()));
  }

  /** Replaces the state with that of a snapshot. */
  void restore(SnapshotMetadata snapshot) throws IOException, NodeFailure {
    // A witness has no state, and newer snapshots may have replaced this one by now.
    SessionTable sessions =
        stateMachine instanceof NoStateMachine ? new SessionTable() : restoreState(snapshot);
    sessions.succeed(commands.sessions());
    commands.onRestored(snapshot, sessions);
    applied = snapshot.lastIncluded().index();
    newest = applied;
    wasRestored = true;
  }

  /** Returns the failure that stops the node. No restart helps if this release is too old. */
  NodeFailure failureToRestore(SnapshotMetadata snapshot, Throwable cause) {
    String what = "the snapshot of " + snapshot.lastIncluded() + " cannot be restored";
    return cause instanceof IllegalStateException
            && snapshot.configuration().version() > stateMachine.version()
        ? new NodeFailure(what, Remedy.REPAIR, cause)
        : new NodeFailure(what, cause);
  }

  private SessionTable restoreState(SnapshotMetadata snapshot) throws IOException, NodeFailure {
    if (store == null) {
      throw new FileNotFoundException("the node has no snapshot store");
    }
    SnapshotContent content = new SnapshotContent(store, coreHandle.id());
    if (commands.undone().hasAcknowledged()) {
      commands.undone().beforeRestore(commands.sessions(), content.sessions(snapshot));
    }
    AppliedVersion.require(stateMachine.version(), snapshot.configuration());
    return content.restore(stateMachine, snapshot);
  }

  /** Answers the questions of an {@link AdaptiveSchedule} from the parts of a node. */
  private record ScheduleFacts(CoreHandle coreHandle, SnapshotParts snapshots)
      implements AdaptiveSchedule.Facts {
    @Override
    public long snapshotBytes() {
      return snapshots.snapshotBytes();
    }

    @Override
    public boolean hasAmpleSpace() {
      return snapshots.hasAmpleSpace();
    }

    @Override
    public double phase() {
      CoreStatus status = coreHandle.status();
      return SnapshotStagger.phase(coreHandle.id(), status.self(), status.configuration());
    }
  }
}
