// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.Effect;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.SeedReport;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The disk as the core sees it: what is durable, what is being written, and which messages wait for
 * a write.
 *
 * <p>These messages wait until everything that they promise is on disk ({@link #promise}): granted
 * votes, requests for votes, and acknowledgements of new entries and snapshots.
 *
 * <p>These messages leave at once ({@link NodeState#send}): entries and heartbeats of a leader,
 * pre-votes, refusals, acknowledgements of entries that are on disk already, and everything about
 * reads. They wait only if the current term or vote is not on disk yet. So a leader sends entries
 * while it writes them. Its own disk counts for the commit only after the write.
 */
final class Persistence {
  /** A write that the driver has not completed yet. */
  private static final class Pending {
    final long sequence;
    final HardState hardState;
    final long askedAt;
    long lastIndex;

    Pending(long sequence, HardState hardState, long lastIndex, long askedAt) {
      this.sequence = sequence;
      this.hardState = hardState;
      this.lastIndex = lastIndex;
      this.askedAt = askedAt;
    }
  }

  private final ArrayDeque<Pending> pending = new ArrayDeque<>();
  private List<Message> promises = new ArrayList<>();
  private final List<LogEntry> entries = new ArrayList<>();
  private @Nullable SnapshotMetadata base;
  private long truncateFrom;
  private long lastSequence;

  /** Index of the last command on which this server failed, or 0. */
  private long failedIndex;

  /** Failed commands that a durable state does not contain. */
  private List<Long> leftOut;

  /** Time of the last write. */
  private long changedAt;

  /** Time at which the disk completed its last write. */
  private long movedAt;

  private HardState written;
  private HardState durable;
  private long durableIndex;

  /**
   * Time until which a promise from before the last restart holds. No shorter promise may replace
   * it on disk before that.
   */
  private final long earlierPromiseUntil;

  Persistence(RecoveredLog recovered, long now) {
    this.written = recovered.hardState();
    this.durable = written;
    this.failedIndex = written.failedIndex();
    this.leftOut = written.leftOut();
    this.earlierPromiseUntil = now + written.promiseNanos();
    this.durableIndex = recovered.lastIndex();
    this.changedAt = now;
    this.movedAt = now;
  }

  /** Returns the index up to which the log is on disk. */
  long durableIndex() {
    return durableIndex;
  }

  /** Returns the longest promise to a leader that is on disk. */
  long durablePromise() {
    return durable.promiseNanos();
  }

  /** Returns whether the current term and the vote in it are on disk. */
  boolean isDurable(NodeState state) {
    return durable.term() == state.currentTerm
        && Objects.equals(durable.votedFor(), state.votedFor)
        && durable.fork().equals(state.logId.fork());
  }

  /**
   * Notes that the state machine failed on this command. The failure must be on disk before the
   * leader counts it. Otherwise a newer release could apply the command after a restart.
   */
  void onFailed(long command) {
    failedIndex = command;
  }

  /**
   * Returns the index of the last command on which this server failed, also before it started; or
   * 0.
   */
  long failedIndex() {
    return failedIndex;
  }

  /** Returns the index up to which the state machine had applied the log at the last write. */
  long appliedIndex() {
    return written.appliedIndex();
  }

  boolean isFailureDurable(long command) {
    return durable.failedIndex() == command;
  }

  /** Sets the failed commands that a durable state does not contain. */
  void leaveOut(Collection<Long> commands) {
    leftOut = List.copyOf(commands);
  }

  /** Returns the failed commands that a durable state does not contain, as the disk has them. */
  List<Long> durablyLeftOut() {
    return durable.leftOut();
  }

  /** Adds an entry to the next write. */
  void append(LogEntry entry) {
    entries.add(entry);
  }

  /** Removes all entries from this index on. */
  void truncate(long index) {
    entries.removeIf(entry -> entry.index() >= index);
    // Acknowledgements of these entries must not leave any more.
    promises.removeIf(message -> message instanceof AppendEntriesResponse response
        && response.result() instanceof AppendEntriesResponse.Accepted accepted
        && accepted.matchIndex() >= index);
    if (index <= durableIndex || pending.stream().anyMatch(p -> p.lastIndex >= index)) {
      // If the next write already contains a truncation, the new index is lower and replaces it.
      truncateFrom = index;
    }
    // A pending write may contain entries that were removed here. Other entries may have the same
    // indexes by now, so the completion of that write must not count for them.
    for (Pending write : pending) {
      write.lastIndex = Math.min(write.lastIndex, index - 1);
    }
    durableIndex = Math.min(durableIndex, index - 1);
  }

  /** Removes all entries up to a snapshot. */
  void compact(SnapshotMetadata newBase) {
    base = newBase;
  }

  /** Replaces the whole log by a snapshot. */
  void install(SnapshotMetadata snapshot) {
    base = snapshot;
    long index = snapshot.lastIncluded().index();
    entries.clear();
    // The disk may still contain entries after the snapshot, or is about to write some. They are
    // not part of the new log.
    truncateFrom = index + 1;
    promises.removeIf(message -> message instanceof AppendEntriesResponse response
        && response.result() instanceof AppendEntriesResponse.Accepted accepted
        && accepted.matchIndex() > index);
    // The disk will not have the first configuration that a waiting report names.
    promises.removeIf(message ->
        message instanceof SeedReport report && report.configuration().cluster().isKnown());
    pending.forEach(write -> write.lastIndex = 0);
    durableIndex = 0;
  }

  /** Notes that the disk has just completed a write, and so begins the next one only now. */
  void onDiskMoved(long now) {
    movedAt = now;
  }

  /** Returns the time at which the oldest pending write began, or {@code now} if there is none. */
  long waitingSince(long now) {
    Pending oldest = pending.peekFirst();
    return oldest == null ? now : Math.max(oldest.askedAt, movedAt);
  }

  /**
   * Sends a message once everything that is in memory now is on disk. The message is part of the
   * write ({@link Effect.Persist}), so it cannot leave earlier.
   */
  void promise(Message message) {
    promises.add(message);
  }

  /**
   * Returns the next write, or null if there is nothing to write and no message waits. The write
   * counts as pending from now on, and no later call returns its entries or messages again.
   */
  Effect.@Nullable Persist next(NodeState state) {
    boolean voted =
        written.term() != state.currentTerm || !Objects.equals(written.votedFor(), state.votedFor);
    long promise = promiseToWrite(state);
    boolean promised = promise > written.promiseNanos();
    long applied = appliedToRecord(state);
    boolean noted = promised
        || applied < written.appliedIndex()
        || failedIndex != written.failedIndex()
        || !leftOut.equals(written.leftOut())
        || !state.cluster.equals(written.cluster())
        || !state.logId.fork().equals(written.fork());
    boolean changed = voted
        || noted
        || base != null
        || truncateFrom != 0
        || !entries.isEmpty()
        || isAppliedDue(state);
    if (!changed && promises.isEmpty()) {
      return null;
    }
    HardState hardState = null;
    boolean outdated =
        written.appliedIndex() != applied || written.entryTime() != state.clocks.entryTime();
    if (voted || noted || (changed && outdated)) {
      hardState = new HardState(
          state.currentTerm,
          state.votedFor,
          applied,
          written.diskId(),
          promise,
          failedIndex,
          leftOut,
          state.cluster,
          state.logId.fork(),
          state.clocks.entryTime());
      written = hardState;
    }
    changedAt = state.now;
    lastSequence++;
    pending.add(new Pending(lastSequence, written, state.log.lastIndex(), state.now));
    Effect.Persist persist = new Effect.Persist(
        lastSequence, hardState, base, truncateFrom, List.copyOf(entries), promises);
    base = null;
    truncateFrom = 0;
    entries.clear(); // The list keeps its capacity for the next entries.
    promises = new ArrayList<>();
    return persist;
  }

  /**
   * Returns the applied index for the disk. A state in memory starts again after a restart, but
   * nobody may forget what was applied. Only the successes after a failed command prove nothing.
   */
  private long appliedToRecord(NodeState state) {
    return state.applyStall.needsSnapshot()
        ? state.applyStall.undoneCommand()
        : Math.max(written.appliedIndex(), state.lastApplied);
  }

  private boolean isAppliedDue(NodeState state) {
    long deadline = appliedDeadline(state);
    return deadline != Long.MAX_VALUE && state.now - deadline >= 0;
  }

  /**
   * Returns the time at which the disk must know how far the state machine has come, or
   * Long.MAX_VALUE if it knows. Usually the next entries bring the index along.
   */
  long appliedDeadline(NodeState state) {
    return written.appliedIndex() != appliedToRecord(state)
        ? changedAt + state.options.heartbeatInterval()
        : Long.MAX_VALUE;
  }

  /**
   * Returns the promise to write. A longer promise replaces the earlier one at once, a shorter one
   * only after the earlier one has ended.
   */
  private long promiseToWrite(NodeState state) {
    long wanted = state.wantedPromise();
    return state.now - earlierPromiseUntil < 0 ? Math.max(wanted, written.promiseNanos()) : wanted;
  }

  /** Notes that all writes up to this number are on disk. */
  void onPersisted(long sequence) {
    while (!pending.isEmpty() && pending.peekFirst().sequence <= sequence) {
      Pending done = pending.removeFirst();
      durable = done.hardState;
      durableIndex = Math.max(durableIndex, done.lastIndex);
    }
  }
}
