// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.safety;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.testing.scenario.cluster.Snapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Facts that nodes believe only because the scenario injected a message. No core vouches for such a
 * message, so the invariants must ignore whatever follows from it:
 *
 * <ul>
 *   <li>entries that an injected message contained,
 *   <li>terms in which an injected message granted a vote,
 *   <li>commit indexes that a node learned from an injected message,
 *   <li>states and snapshots that contain any of these.
 * </ul>
 */
final class InjectedFacts {
  private final Set<EntryId> entries = new HashSet<>();
  private final Set<Long> terms = new HashSet<>();
  private final Map<NodeId, Long> commits = new HashMap<>();
  private final Set<NodeId> states = new HashSet<>();
  private final Set<Snapshot> snapshots = new HashSet<>();

  /**
   * Records an injected message that a node is about to receive.
   *
   * @param snapshot the snapshot that the message transfers, or null
   */
  void add(NodeId receiver, Message message, @Nullable Snapshot snapshot) {
    if (snapshot != null) {
      snapshots.add(snapshot);
      entries.add(snapshot.lastIncluded());
      commits.merge(receiver, snapshot.index(), Math::max);
    } else if (message instanceof AppendEntries append) {
      append.entries().stream().map(LogEntry::id).forEach(entries::add);
      commits.merge(receiver, append.leaderCommit(), Math::max);
    } else if (message instanceof AppendEntriesResponse response
        && response.result() instanceof AppendEntriesResponse.Accepted accepted) {
      commits.merge(receiver, accepted.matchIndex(), Math::max);
    } else if (message instanceof RequestVoteResponse response && response.granted()) {
      terms.add(response.term());
    }
  }

  /**
   * Returns whether a vote in this term was injected. The term's leader may then be elected by it.
   */
  boolean isTermForged(long term) {
    return terms.contains(term);
  }

  /**
   * Returns whether the entry may come from an injected message or from a leader that injected
   * votes elected.
   */
  boolean isEntryForged(EntryId id) {
    return entries.contains(id) || terms.contains(id.term());
  }

  /**
   * Records that a node's state machine applied the entry. A forged entry makes its state forged.
   */
  void applied(NodeId node, EntryId entry) {
    if (isCommitForged(node, entry.index()) || isEntryForged(entry)) {
      states.add(node);
    }
  }

  /** Records that a node's state machine starts from the snapshot, or from an empty state. */
  void restored(NodeId node, @Nullable Snapshot snapshot) {
    if (snapshot != null && snapshots.contains(snapshot)) {
      states.add(node);
    } else {
      states.remove(node);
    }
  }

  /** Records that a node took a snapshot of its state machine. */
  void snapshotTaken(NodeId node, Snapshot snapshot) {
    if (isStateForged(node)) {
      snapshots.add(snapshot);
    }
  }

  /** Returns whether the state of the node's state machine may depend on an injected message. */
  boolean isStateForged(NodeId node) {
    return states.contains(node);
  }

  /** Returns whether the node may regard the index as committed because of an injected message. */
  boolean isCommitForged(NodeId node, long index) {
    return index <= commits.getOrDefault(node, 0L);
  }
}
