// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Outbox;
import io.quorate.core.log.EntryFetch;
import io.quorate.core.log.RaftLog;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader's view of one follower, and the decision what to send next.
 *
 * <pre>
 *   from               to          when
 *   Probe              Replicate   the follower accepts a message
 *   Replicate          Probe       the follower refuses a message, makes no progress, or needs a
 *                                  snapshot that cannot be sent now
 *   Probe, Replicate   Snapshot    the log does not contain the next entry any more
 *   Snapshot           Replicate   the follower has reached the beginning of the log
 *   Snapshot           Probe       the snapshot did not arrive
 * </pre>
 *
 * <p>In {@code Probe}, the leader looks for the last entry that both logs contain. It starts at the
 * end of its own log and sends one message at a time. The follower refuses the message if it lacks
 * the entry before the new ones, and names its last entry that can match. So the number of refusals
 * depends on the number of terms in which the logs differ, and not on the number of entries (R5).
 * Usually the leader needs two round trips: one refusal, and one message with entries that the
 * follower accepts. If the entries are too large for a probe, it needs a third.
 *
 * <p>Invariants: {@code matchIndex < nextIndex}; for one {@code replicationId}, {@code matchIndex}
 * never falls.
 */
public final class Progress {
  /** The {@link #mode} of a follower that needs a snapshot. */
  public static final String SENDS_SNAPSHOT = "snapshot";

  /** The next message or action that a follower needs from its leader. */
  public enum Next {
    /** Entries that are in memory. */
    ENTRIES,
    /** Entries that have to be read from the disk first. */
    OLDER_ENTRIES,
    /** Entries that the log does not contain any more. */
    SNAPSHOT,
    /**
     * A message without entries about the last entry sent. It probes the follower, or reports a new
     * commit index.
     */
    EMPTY_APPEND,
    /** A message without entries about the last entry that the follower has acknowledged. */
    HEARTBEAT,
    NOTHING
  }

  /** The way in which the leader sends to the follower, with the data that only this way needs. */
  private sealed interface Mode {}

  /**
   * The leader does not know where the logs differ.
   *
   * @param sent whether the leader waits for the answer to its last message
   */
  private record Probe(boolean sent) implements Mode {}

  /**
   * The leader sends entries without waiting for answers, as far as the window allows (§10.2.2).
   */
  private static final class Replicate implements Mode {
    final Inflights window;

    /**
     * Index of the last entry sent before the last heartbeat, or 0 if the leader has already asked
     * for it again.
     */
    long sentBeforeHeartbeat;

    /** Entries may have been lost, so the leader must ask for the last one. */
    boolean isTailDoubtful;

    Replicate(CoreOptions options) {
      window = new Inflights(options.maxInflightAppends(), options.maxInflightBytes());
    }
  }

  /** The follower waits for a snapshot. */
  private record Snapshot() implements Mode {}

  public final NodeId id;
  public final FollowerContact contact;
  public final FollowerDiskIdentity disk = new FollowerDiskIdentity();
  public final FollowerSnapshot snapshot;
  public final EntryFetch fetch = new EntryFetch();
  public final ForwardedCommands forwarded;
  public final FollowerCommit commit;

  // The additions keep their facts about the follower here. No decision of this class uses them.
  public final FullDiskFollower fullDisk;
  public final FailedCommandEvidence failedCommand;
  public final RelayMonitor relay = new RelayMonitor();

  private final CoreOptions options;
  private Mode mode = new Probe(false);

  /** Number that messages and answers carry, so that answers from before a restart do not count. */
  private long replicationId;

  private long matchIndex;
  private long nextIndex;

  /** Time at which the follower last accepted a new entry, or at which replication began. */
  private long progressAt;

  /** Time of the last message to the follower. */
  private long sentAt;

  private long entriesSentAt;

  private boolean isHeartbeatDue;

  /** The last flush has held new entries back; see {@code Thrift}. */
  private boolean isHeld;

  /** The follower is no longer a member, and only hears of its removal. */
  private boolean isLeaving;

  public Progress(NodeId id, long replicationId, long nextIndex, CoreOptions options, long now) {
    this(id, replicationId, nextIndex, options, now, null);
  }

  /** Creates the progress of a removed member that returns. Its callers may still wait. */
  public Progress(Progress former, long replicationId, long nextIndex, long now) {
    this(former.id, replicationId, nextIndex, former.options, now, former);
  }

  private Progress(
      NodeId id,
      long replicationId,
      long nextIndex,
      CoreOptions options,
      long now,
      @Nullable Progress former) {
    this.id = id;
    this.forwarded = former == null ? new ForwardedCommands() : former.forwarded;
    this.failedCommand = former == null ? new FailedCommandEvidence() : former.failedCommand;
    this.replicationId = replicationId;
    this.nextIndex = nextIndex;
    this.options = options;
    this.progressAt = now;
    this.entriesSentAt = now;
    this.contact = new FollowerContact(now);
    this.commit = new FollowerCommit(forwarded, contact);
    this.fullDisk = new FullDiskFollower(options);
    this.snapshot = new FollowerSnapshot(id);
  }

  /**
   * Decides what to send next.
   *
   * @param last index of the last entry that the follower may receive
   */
  public Next next(RaftLog log, long last, long commitIndex, long now) {
    boolean isTooSoon = mode instanceof Replicate replicate && replicate.window.isTooSoon(now);
    boolean wantsEntries = !isPaused() && !isTooSoon && nextIndex <= last;
    boolean isAppendDue = isAppendDue(commitIndex, now);
    if ((wantsEntries || isAppendDue) && log.termAt(nextIndex - 1) < 0) {
      return Next.SNAPSHOT;
    } else if (wantsEntries && (fetch.beginsAt(nextIndex) || log.isInMemory(nextIndex))) {
      return Next.ENTRIES;
    } else if (wantsEntries && !fetch.isUnderWay()) {
      return Next.OLDER_ENTRIES;
    } else if (isAppendDue) {
      return Next.EMPTY_APPEND;
    }
    return isHeartbeatDue ? Next.HEARTBEAT : Next.NOTHING;
  }

  private boolean isAppendDue(long commitIndex, long now) {
    if (mode instanceof Replicate replicate) {
      return replicate.isTailDoubtful || now - commitDeadline(commitIndex) >= 0;
    }
    return mode instanceof Probe probe && !probe.sent && !fetch.isUnderWay();
  }

  /**
   * Returns the time at which the follower must hear of this commit index, or Long.MAX_VALUE if
   * there is no news for it.
   */
  public long commitDeadline(long commitIndex) {
    boolean isNews =
        isReplicating() && commit.sent() < commitIndex && commit.sent() < nextIndex - 1;
    if (!isNews) {
      return Long.MAX_VALUE;
    }
    long delay = Math.max(options.commitDelay(), commit.agreedDelay());
    // The callers of a slow commit send their next commands only after the acknowledgement.
    // A removed follower gets no later message.
    return commit.isAwaited() || isLeaving ? sentAt : Math.max(sentAt, progressAt) + delay;
  }

  /** Returns whether the follower must answer before the leader sends more entries. */
  public boolean isPaused() {
    if (mode instanceof Replicate replicate) {
      return replicate.window.isFull();
    }
    return !(mode instanceof Probe probe) || probe.sent;
  }

  public boolean isReplicating() {
    return mode instanceof Replicate;
  }

  /** Returns whether the follower holds the whole log, up to this index, and needs nothing. */
  public boolean hasAll(long last) {
    return isReplicating()
        && matchIndex == last
        && !snapshot.isSentToRestore()
        && !isLeaving
        && !disk.isLost()
        && !contact.report().needsSnapshot();
  }

  /**
   * Notes that entries from {@code nextIndex} on were sent, or none.
   *
   * @param commit commit index in the message
   */
  public void onSent(List<LogEntry> entries, long commit, long now) {
    onSent(commit, now);
    if (mode instanceof Probe) {
      mode = new Probe(true);
    } else if (mode instanceof Replicate replicate) {
      replicate.isTailDoubtful = false;
      if (!entries.isEmpty()) {
        entriesSentAt = now;
        nextIndex += entries.size();
        replicate.window.add(nextIndex - 1, LogEntry.weight(entries), now);
      }
    }
  }

  public void onHeartbeatSent(long commit, long now) {
    contact.onHeartbeatSent(now);
    onSent(commit, now);
    if (mode instanceof Replicate replicate) {
      replicate.sentBeforeHeartbeat = nextIndex - 1;
    }
  }

  private void onSent(long commitIndex, long now) {
    sentAt = now;
    commit.onSent(commitIndex);
    isHeartbeatDue = false;
  }

  /**
   * Notes that the follower holds all entries up to this index on its disk.
   *
   * @param base index after which the leader's log begins. A follower that waits for a snapshot
   *     cannot use the log before it has reached this index, nor while its own log is empty.
   */
  public void onAccepted(long index, long base, long now) {
    boolean advanced = index > matchIndex;
    if (advanced) {
      matchIndex = index;
      nextIndex = Math.max(nextIndex, index + 1);
      progressAt = now;
    }
    if (mode instanceof Replicate replicate) {
      replicate.window.release(index);
      if (!advanced && matchIndex < replicate.sentBeforeHeartbeat) {
        // Entries that left before the heartbeat may be lost. Answers to other messages prove
        // nothing, because newer entries are usually on their way. One check a heartbeat is enough.
        replicate.isTailDoubtful = true;
        replicate.sentBeforeHeartbeat = 0;
      }
    } else if (mode instanceof Snapshot ? index >= Math.max(base, 1) : index >= nextIndex - 1) {
      mode = new Replicate(options);
      nextIndex = index + 1;
    } else if (mode instanceof Probe) {
      // This is the answer to a heartbeat. The follower lives, so an unanswered probe may be lost.
      mode = new Probe(false);
    }
  }

  /** Moves back to the last entry that can match, unless the refusal is an old one. */
  public void onRefused(Refused refused, RaftLog log) {
    long previous = refused.previous().index();
    // Entries that matched once will always match, and only one probe is on its way at a time. A
    // refusal of anything else was sent before the follower reached its present state (R6).
    boolean isOld = previous <= matchIndex || (mode instanceof Probe && previous != nextIndex - 1);
    if (!isOld && !(mode instanceof Snapshot)) {
      long meet = log.lastNotBeyond(
          Math.min(refused.hint().index(), previous - 1), refused.hint().term());
      probe(Math.max(matchIndex, meet) + 1);
    }
  }

  /** Returns whether the follower refuses the last entry that it had accepted. */
  public boolean isRefusalOfMatch(Refused refused) {
    return !(mode instanceof Snapshot)
        && matchIndex > 0
        && nextIndex == matchIndex + 1
        && refused.previous().index() == matchIndex;
  }

  private void probe(long next) {
    mode = new Probe(false);
    nextIndex = next;
    fetch.dropEntries();
  }

  /** Asks about the same entry again. A follower that is not being probed gets a heartbeat. */
  public void repeatProbe() {
    if (isReplicating()) {
      requestHeartbeat();
    } else {
      mode = new Probe(false);
    }
  }

  /** Sends nothing but heartbeats until the follower answers. */
  public void awaitAnswer() {
    mode = new Probe(true);
  }

  /** Probes the follower again if it answers but has accepted nothing new for this time. */
  public void probeIfStuck(long time, long now) {
    if (isReplicating() && nextIndex > matchIndex + 1 && now - progressAt >= time) {
      probe(matchIndex + 1);
      progressAt = now;
    }
  }

  /** Starts the replication anew for a follower that has forgotten everything. */
  public void restart(long newId, long next) {
    replicationId = newId;
    matchIndex = 0;
    commit.onRestart();
    contact.onRestart();
    disk.onRestart();
    snapshot.onRestart();
    probe(next);
  }

  /** Sends no more entries until the follower has a snapshot. */
  public void awaitSnapshot() {
    mode = new Snapshot();
  }

  /** Notes that more of the snapshot has arrived. */
  public void onSnapshotProgress(long now) {
    progressAt = now;
  }

  /** Notes that the snapshot did not arrive, and probes the follower when it answers again. */
  public void onSnapshotFailed(long lastIndex) {
    snapshot.onFailed();
    contact.forgetReport();
    if (mode instanceof Snapshot) {
      probe(lastIndex + 1);
      awaitAnswer();
    }
  }

  /** Stops a snapshot that is on its way if the follower does not need it any more. */
  public void cancelNeedlessSnapshot(Outbox outbox) {
    if (!(mode instanceof Snapshot) && !snapshot.isAwaited(contact.report())) {
      snapshot.cancel(outbox);
    }
  }

  public void requestHeartbeat() {
    isHeartbeatDue = true;
  }

  /**
   * Requests the next regular heartbeat. On a server with many groups, heartbeats must not pile up
   * in front of a slow follower.
   */
  public void requestRegularHeartbeat(long now) {
    isHeartbeatDue |=
        !options.quiescence() || contact.expectsHeartbeat(options.electionTimeout(), now);
  }

  /** Starts the time in which a learner has to make progress (§4.2.1). */
  public void startCatchingUp(long now) {
    progressAt = now;
  }

  public void setLeaving(boolean leaving) {
    isLeaving = leaving;
  }

  public boolean isLeaving() {
    return isLeaving;
  }

  public boolean isHeartbeatDue() {
    return isHeartbeatDue;
  }

  /** Returns whether nothing speaks against the follower's disk and state, as a leader needs. */
  public boolean isIntact() {
    return !disk.isLost() && !contact.isMarkedDiverged() && !contact.report().needsSnapshot();
  }

  public long replicationId() {
    return replicationId;
  }

  public long matchIndex() {
    return matchIndex;
  }

  public long nextIndex() {
    return nextIndex;
  }

  public void setHeld(boolean held) {
    isHeld = held;
  }

  public boolean isHeld() {
    return isHeld;
  }

  public long entriesSentAt() {
    return entriesSentAt;
  }

  public long progressAt() {
    return progressAt;
  }

  /** Returns the index that a heartbeat asks about: the last entry that the follower must hold. */
  public long expectedIndex() {
    // The answer to a snapshot may be lost, so the heartbeat asks whether the snapshot arrived.
    return mode instanceof Snapshot ? Math.max(matchIndex, snapshot.index()) : matchIndex;
  }

  /** Returns the index that both the log and the state machine of the follower have reached. */
  public long readyIndex() {
    return Math.min(matchIndex, contact.reachedIndex());
  }

  /** Returns the name of the mode, which users see in the status. */
  public String mode() {
    return mode instanceof Probe
        ? "probe"
        : mode instanceof Replicate ? "replicate" : SENDS_SNAPSHOT;
  }
}
