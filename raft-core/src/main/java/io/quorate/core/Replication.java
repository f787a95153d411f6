// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static java.util.Objects.requireNonNull;

import io.quorate.core.Role.Leader;
import io.quorate.core.progress.Progress;
import io.quorate.message.types.AppendEntries;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a leader to its followers: entries, heartbeats and snapshots (dissertation §3.5,
 * §5.3, §10.2). {@link Progress#next} decides what each follower needs, within the
 * {@link SendLimits}. {@link SnapshotSending} sends the snapshots.
 */
record Replication(
    NodeState state,
    EntryFetcher entryFetcher,
    SendLimits limits,
    SnapshotSending snapshots,
    Quiescence quiescence) {
  /**
   * Weight above which a probe leaves out its entries. A probe is often refused or repeated, and on
   * a slow link each repeat would delay everything behind it. The limit is low because the probes
   * of all groups share the link.
   */
  private static final long MAX_PROBE_BYTES = 1 << 10;

  /** Requests heartbeats if they are due. */
  void onTime(Leader leader) {
    if (leader.startHeartbeat(state)) {
      quiescence.onHeartbeat(leader);
      if (quiescence.isQuiescent()) {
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
      deadline = Math.min(deadline, limits.deadline(follower));
    }
    return deadline;
  }

  /** Sends to each follower what it needs now, once for all inputs since the last flush. */
  void flush(Leader leader) {
    for (Progress follower : leader.followers) {
      snapshots.flush(follower);
      if (limits.maySendNow(leader, follower)) {
        while (sendNext(leader, follower)) {
          // Each message changes what the follower needs next.
        }
      }
    }
  }

  /** Returns false if the follower needs nothing more now. */
  private boolean sendNext(Leader leader, Progress follower) {
    long last = limits.lastFor(leader, follower);
    long commit = limits.commitFor(follower, follower.nextIndex() - 1);
    switch (snapshots.orFirst(follower, follower.next(state.log, last, commit, state.now))) {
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
    entryFetcher.load(follower.fetch, next, last, state.options.maxBatchBytes());
  }

  /**
   * Sends a message without entries about the last entry that the follower has acknowledged. So the
   * follower accepts the heartbeat even if later entries are delayed or lost (R13, R14). A follower
   * whose disk stays full is asked about the leader's last entry, because a refusal names its own.
   */
  private void sendHeartbeat(Leader leader, Progress follower) {
    EntryId known = follower.fullDisk.needsLastIndex(state.now)
        ? state.log.last()
        : entryBefore(follower.expectedIndex() + 1);
    follower.onHeartbeatSent(
        send(leader, follower, known == null ? EntryId.NONE : known, List.of()), state.now);
  }

  /** Sends entries after the previous one, and returns up to where the follower commits. */
  private long send(Leader leader, Progress follower, EntryId previous, List<LogEntry> entries) {
    long through = previous.index() + entries.size();
    long commit = limits.commitFor(follower, through);
    state.send(new AppendEntries(
        state.logId,
        state.self,
        follower.id,
        state.currentTerm,
        follower.replicationId(),
        previous,
        entries,
        commit == through ? limits.commitBeyond(follower, through) : commit,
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
