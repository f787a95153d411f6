// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.message.Message;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/** A message that the core of its group handles. */
public sealed interface CoreMessage extends Message
    permits PreVote,
        PreVoteResponse,
        RequestVote,
        RequestVoteResponse,
        AppendEntries,
        AppendEntriesResponse,
        InstallSnapshot,
        InstallSnapshotResponse,
        TimeoutNow,
        ReadIndex,
        ReadIndexResponse,
        CopyEntries,
        CopiedEntries,
        SeedReport,
        CoreMessage.Call,
        CoreMessage.WakeUp,
        CoreMessage.Removed,
        CoreMessage.Replaced,
        CheckMessage {

  /**
   * A question that every role answers with its term, in a {@link ReadIndexResponse}, and a leader
   * also with heartbeats.
   */
  record Call(LogId log, NodeId from, NodeId to, long term) implements CoreMessage {
    /** Number of the request in the answer. No {@link ReadIndex} has it. */
    public static final long REQUEST = 0;
  }

  /**
   * A follower's request that its quiescent leader sends heartbeats again.
   *
   * @param diskId id of the sender's disk
   */
  record WakeUp(LogId log, NodeId from, NodeId to, long term, long diskId) implements CoreMessage {}

  /**
   * The news for the sender of a request that the cluster has removed it.
   *
   * @param diskId id of the sender's disk
   * @param removedAt index of a committed configuration that does not contain the receiver
   */
  record Removed(LogId log, NodeId from, NodeId to, long term, long diskId, long removedAt)
      implements CoreMessage {}

  /**
   * The news for the leader of an earlier term, which still sends, that the group serves without
   * it.
   */
  record Replaced(LogId log, NodeId from, NodeId to, long term) implements CoreMessage {}
}
