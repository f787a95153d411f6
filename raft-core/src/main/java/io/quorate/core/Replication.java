// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static java.util.Objects.requireNonNull;

import io.quorate.core.Role.Leader;
import io.quorate.message.AppendEntries;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a leader to its followers: entries, heartbeats and snapshots (dissertation §3.5,
 * §5.3, §10.2). {@link Progress#next} decides what each follower needs.
 */
final class Replication {
  /**
   * Weight above which a probe leaves out its entries. A probe is often refused or repeated, and on
   * a slow link each copy would delay everything behind it. The limit is low because the copies of
   * all groups share the link.
   */
  private static final long MAX_PROBE_BYTES = 1 << 10;

  private final NodeState state;
  private final OlderEntries olderEntries;
  private final SnapshotSending snapshots;
  private final FullDisks fullDisks;
  private final Quiescence quiescence;
  private final Thrift thrift;

  Replication(
      NodeState state,
      OlderEntries olderEntries,
      FullDisks fullDisks,
      Quiescence quiescence,
      Thrift thrift) {
    this.state = state;
    this.olderEntries = olderEntries;
    this.snapshots = new SnapshotSending(state);
    this.fullDisks = fullDisks;
    this.quiescence = quiescence;
    this.thrift = thrift;
  }

  /** Requests heartbeats if they are due. */
  void onTime(Leader leader) {
    if (leader.startHeartbeat(state)) {
      quiescence.onHeartbeat(leader);
      if (quiescence.isSilent()) {
        return;
      }
      leader.followers.forEach(follower -> follower.requestRegularHeartbeat(state.now));
      if (state.options.lease() || state.clocks.needsRound()) {
        leader.reads.beginRound(state.now);
        state.clocks.onRoundBegun(leader.reads.round(), state.now);
      }
    }
  }

  /** Returns the time at which a follower must get the commit index or held entries. */
  long deadline(Leader leader) {
    long deadline = Long.MAX_VALUE;
    for (Progress follower : leader.followers) {
      deadline = Math.min(
          deadline, follower.commitDeadline(commitFor(follower, follower.nextIndex() - 1)));
      if (follower.isHeld()) {
        deadline = Math.min(deadline, thrift.releaseTime(follower));
      }
    }
    return deadline;
  }

  /** Returns the commit index for a follower that has the log up to this index. */
  private long commitFor(Progress follower, long through) {
    if (!state.hasCommittedInTerm()) {
      // An earlier leader may have counted a command as failed, in an entry that this log lacks.
      // Until this term has a committed entry, that leader can return and commit its decision. The
      // sender of the command must not report a success before.
      return 0;
    }
    long commit =
        Math.min(follower.commit.knownCommit(state.commitIndex, state.lastApplied), through);
    OutcomeHistory outcomes = state.log.outcomes();
    if (outcomes.isEmpty()) {
      return commit;
    }
    // The follower must not report a success before it knows that the command has failed. Any
    // follower may have sent a command of an earlier term.
    for (long failed : outcomes.failedAcross(commit)) {
      if (follower.commit.awaits(failed) || state.log.termAt(failed) != state.currentTerm) {
        return failed - 1;
      }
    }
    return commit;
  }

  /** Sends to each follower what it needs now, once for all inputs since the last flush. */
  void flush(Leader leader) {
    for (Progress follower : leader.followers) {
      snapshots.flush(follower);
      follower.setHeld(thrift.holdsBack(leader, follower));
      while (!follower.isHeld() && sendNext(leader, follower)) {
        // Each message changes what the follower needs next.
      }
    }
  }

  /** Returns false if the follower needs nothing more now. */
  private boolean sendNext(Leader leader, Progress follower) {
    long last = lastFor(leader, follower);
    switch (follower.next(
        state.log, last, commitFor(follower, follower.nextIndex() - 1), state.now)) {
      case ENTRIES -> sendEntries(leader, follower, last);
      case OLDER_ENTRIES -> loadEntries(follower);
      case SNAPSHOT -> snapshots.sendInsteadOfEntries(follower);
      case EMPTY_APPEND -> sendEntries(leader, follower, List.of());
      case HEARTBEAT -> sendHeartbeat(leader, follower);
      case NOTHING -> {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the index of the last entry that a follower may receive. A voter does not receive the
   * entry that takes its vote away, nor any later one, before that entry is committed. Otherwise
   * its log could become the longest one left, and a candidate that needs its vote could not win
   * (§4.2.3).
   */
  private long lastFor(Leader leader, Progress follower) {
    if (isCopying(follower) || !fullDisks.allowEntries(leader, follower)) {
      return follower.nextIndex() - 1;
    }
    boolean losesVote = !state.isConfigurationCommitted()
        && !state.configuration().isVoter(follower.id)
        && state.committedConfiguration().isVoter(follower.id);
    return losesVote ? state.log.configurationIndex() - 1 : state.log.lastIndex();
  }

  /**
   * Returns whether another member sends the entries to this follower (N1). A learner that becomes
   * a voter does not know that yet. It needs the entry that says so before it is committed (N5).
   */
  private boolean isCopying(Progress follower) {
    return follower.contact.report().copies()
        && !state.configuration().isVoter(follower.id)
        && !follower.isLeaving()
        && !follower.isNeglected(state.commitIndex, state.options.electionTimeout(), state.now);
  }

  private void sendEntries(Leader leader, Progress follower, long last) {
    long next = follower.nextIndex();
    if (follower.fetch.beginsAt(next)) {
      List<LogEntry> loaded = follower.fetch.take();
      long count = Math.min(loaded.size(), last - next + 1);
      sendEntries(leader, follower, loaded.subList(0, (int) count));
    } else {
      List<LogEntry> cached = state.log.slice(
          next, last, state.options.maxBatchEntries(), state.options.maxBatchBytes());
      sendEntries(leader, follower, requireNonNull(cached, "entries in memory"));
    }
  }

  private void sendEntries(Leader leader, Progress follower, List<LogEntry> entries) {
    EntryId previous = requireNonNull(entryBefore(follower.nextIndex()), "previous entry");
    boolean fits = follower.isReplicating() || LogEntry.weight(entries) <= MAX_PROBE_BYTES;
    List<LogEntry> sent = fits ? entries : List.of();
    follower.onSent(sent, send(leader, follower, previous, sent), state.now);
  }

  private void loadEntries(Progress follower) {
    long next = follower.nextIndex();
    long last = next + state.options.maxBatchEntries() - 1;
    olderEntries.load(follower.fetch, next, last, state.options.maxBatchBytes());
  }

  /**
   * Sends a message without entries about the last entry that the follower has acknowledged. So the
   * follower accepts the heartbeat even if later entries are delayed or lost (R13, R14). A follower
   * whose disk stays full is asked about the leader's last entry, because a refusal names its own.
   */
  private void sendHeartbeat(Leader leader, Progress follower) {
    EntryId known = follower.room.needsLastIndex(state.now)
        ? state.log.last()
        : entryBefore(follower.expectedIndex() + 1);
    follower.onHeartbeatSent(
        send(leader, follower, known == null ? EntryId.NONE : known, List.of()), state.now);
  }

  /** Sends entries after the previous one, and returns the commit index in the message. */
  private long send(Leader leader, Progress follower, EntryId previous, List<LogEntry> entries) {
    long commit = commitFor(follower, previous.index() + entries.size());
    state.send(new AppendEntries(
        state.logId,
        state.self,
        follower.id,
        state.currentTerm,
        follower.replicationId(),
        previous,
        entries,
        commit,
        leader.reads.round(),
        quiescence.isWanted()));
    return commit;
  }

  /** Returns the entry before this index, or null if the log does not contain it any more. */
  private @Nullable EntryId entryBefore(long index) {
    long term = state.log.termAt(index - 1);
    return term < 0 ? null : new EntryId(index - 1, term);
  }
}
