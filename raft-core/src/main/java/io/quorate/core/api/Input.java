// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.message.Message;
import io.quorate.model.Announcement;
import io.quorate.model.ClusterNumber;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDigest;
import io.quorate.model.internal.CommandOutcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An event that the driver reports to the core through {@code RaftCore.step}. */
public sealed interface Input {

  /** A request whose caller waits for an answer. A server that has stopped refuses it. */
  sealed interface Request extends Input {}

  /** A message has arrived. */
  record Received(Message message) implements Input {}

  /**
   * Commands to replicate. The core answers with {@link Effect.ProposalsAppended},
   * {@link Effect.Forward} or {@link Effect.ProposalsRefused}, which contain the same objects.
   */
  record Proposals(List<Proposal> proposals) implements Request {}

  /**
   * Linearizable reads. The core answers each one with {@link Effect.ReadsReady} or
   * {@link Effect.ReadsFailed}, which contain the same objects.
   */
  record Reads(List<ReadRequest> reads) implements Request {}

  /**
   * A write is on disk, and so are all writes before it.
   *
   * @param sequence {@link Effect.Persist#sequence} of the write
   */
  record Persisted(long sequence) implements Input {}

  /**
   * The disk of this server has become full, or has room again. The driver reports only changes. At
   * the start, the core assumes that there is room.
   *
   * @param full whether the disk has no room for further commands. There must still be room for
   *     everything else, such as votes and configurations, and for a snapshot.
   */
  record DiskFull(boolean full) implements Input {}

  /**
   * This group can coalesce now, or cannot any more. The driver reports only changes.
   *
   * @param isWanted whether many groups keep this server busy, and nobody waits for this one
   */
  record Coalescing(boolean isWanted) implements Input {}

  /**
   * The requests of this server's own callers wait. The driver reports this after a change, and
   * after a challenge.
   *
   * @param nanos time for which they wait, or 0 if they are prompt
   * @param areFailing whether one of them has lately timed out, or they have made this server
   *     unready
   * @param leaderHeardAt time of the last heartbeat of the leader's server, or
   *     {@link WaitLimits#NEVER}
   * @param degradedLeader the leader, if this server has lately helped to replace it in any group
   *     and a round trip to it still takes seconds
   */
  record RequestsWaiting(
      long nanos,
      boolean areFailing,
      long leaderHeardAt,
      @Nullable NodeId degradedLeader) implements Input {
    public static final RequestsWaiting NONE =
        new RequestsWaiting(0, false, WaitLimits.NEVER, null);
  }

  /**
   * This group's share of the server's memory for entries. It lowers {@link CoreOptions#cacheBytes}
   * and {@link CoreOptions#maxApplyBytes}. With 0, the core keeps only entries that are not on disk
   * yet, and passes one entry at a time to the state machine.
   */
  record MemoryLimit(long bytes) implements Input {}

  /**
   * The wall clock of this server, which may be wrong. The driver repeats this input about every
   * 100 ms while there are other inputs, because the clock may have been set.
   *
   * @param millis milliseconds since 1970
   */
  record ClockRead(long millis) implements Input {}

  /** The state machine has applied all entries up to this index. */
  record Applied(long index) implements Input {}

  /** The state after an entry has this digest. */
  record Digested(StateDigest digest) implements Input {}

  /**
   * The state machine failed on a command or on a timer before an entry, and has applied everything
   * before that. It waits for {@link Effect.CommandFailed}, {@link Effect.TryAgain} or
   * {@link Effect.Restore}, or the server stops.
   *
   * @param failure the outcome for which this server votes
   * @param next the next attempt if that might succeed, or null
   */
  record ApplyFailed(CommandOutcome failure, @Nullable Attempt next) implements Input {
    /** Creates the failure of a command that no further attempt would change. */
    public ApplyFailed(long index, String reason) {
      this(new CommandOutcome(index, true, reason), null);
    }
  }

  /**
   * Entries that {@link Effect.LoadEntries} asked for.
   *
   * @param request number of the request
   * @param entries consecutive entries, beginning with the first one that was asked for
   */
  record EntriesLoaded(long request, List<LogEntry> entries) implements Input {}

  /**
   * The log on disk does not contain the entries that {@link Effect.LoadEntries} asked for. That
   * stops the server, with two exceptions: the core does not need the entries any more, or it has
   * removed them meanwhile.
   *
   * @param request number of the request
   */
  record EntriesMissing(long request, String reason) implements Input {}

  /**
   * A membership change. The core answers with {@link Effect.ChangeEnded}, and may report
   * {@link Effect.ChangeProgressed} before that. Both contain the same object.
   */
  record Change(ChangeRequest request) implements Request {}

  /**
   * A leadership transfer. The core answers with {@link Effect.TransferEnded}, which contains the
   * same object.
   */
  record Transfer(TransferRequest request) implements Request {}

  /**
   * A configuration that an operator forces on this server. The core answers with
   * {@link Effect.ForceEnded}, which contains the same object.
   */
  record Force(ForceRequest request) implements Request {}

  /**
   * An operator's decision about a failed command. The core answers with
   * {@link Effect.DecisionEnded}, which contains the same object.
   */
  record Decide(DecisionRequest request) implements Request {}

  /**
   * A snapshot of this server's state machine is on disk.
   *
   * @param snapshot result of {@code RaftCore.snapshotAt} for its index
   * @param isLight whether the state is durable in the state machine instead of the snapshot. No
   *     other server can use such a snapshot.
   */
  record SnapshotCreated(SnapshotMetadata snapshot, boolean isLight) implements Input {
    /** Reports a snapshot with a copy of the state. */
    public SnapshotCreated(SnapshotMetadata snapshot) {
      this(snapshot, false);
    }
  }

  /** A light snapshot is on disk, and the server can send its state until it releases that. */
  record SnapshotKept(SnapshotMetadata snapshot) implements Input {}

  /**
   * The server has released the state of the snapshot at this index, which is light from now on.
   */
  record SnapshotReleased(long index) implements Input {}

  /** The core may remove entries up to this index, if a snapshot contains them. */
  record Compact(long upTo) implements Input {}

  /**
   * A snapshot did not reach a follower: the connection broke or made no progress.
   *
   * @param session session in {@link Effect.SendSnapshot}
   */
  record SnapshotFailed(NodeId to, long session) implements Input {}

  /** A follower with an empty log cannot get a snapshot, and must begin with the first entry. */
  record SnapshotWaived(NodeId follower) implements Input {}

  /**
   * Another part of a snapshot has reached a follower, so the follower makes progress.
   *
   * @param session session in {@link Effect.SendSnapshot}
   */
  record SnapshotProgress(NodeId to, long session, long receivedBytes, long bytes)
      implements Input {}

  /**
   * Reads wait for their turn at the state machine, or it has answered those that waited.
   *
   * @param areWaiting whether the wait begins
   */
  record ReadsQueued(boolean areWaiting) implements Input {}

  /** The state machine has waited this much longer for a thread, while other groups had turns. */
  record ThreadAwaited(long nanos) implements Input {}

  /** The state machine has restored the snapshot of {@link Effect.Restore}. */
  record Restored(long index) implements Input {}

  /**
   * A member has told this server the number of the cluster. The core ignores this input if it
   * knows a number already.
   */
  record ClusterTold(ClusterNumber cluster) implements Input {}

  /**
   * A member, perhaps this server itself, tells facts about itself. A leader writes them into the
   * configuration. The core ignores this input while the configuration is not committed, so the
   * driver must repeat it until the configuration contains the facts.
   */
  record Announced(NodeId member, Announcement announcement) implements Input {}

  /**
   * The process of a server has ended. If that server is the leader, its followers behave as if
   * they knew no leader, and start an election after a short random delay. While a promise to the
   * leader holds, a follower keeps its leader, and its turn comes after the end of the promise.
   *
   * <p>If the input names this server, another server has taken it for ended, and a quiescent
   * leader wakes up.
   */
  record ForgetLeader(NodeId leader) implements Input {}

  /**
   * Bytes of an incomplete message arrive from another server, and heartbeats or answers may wait
   * behind it. The driver repeats this input several times in each election timeout.
   */
  record BytesArriving(NodeId from) implements Input {}

  /** Another server receives the bytes of an incomplete message; see {@link BytesArriving}. */
  record BytesDelivered(NodeId to) implements Input {}

  /**
   * These members do not run: the driver does not hear their servers, or the servers say that they
   * do not have the group. The list replaces the last one. Only groups that can become quiescent
   * need this input ({@link CoreOptions#quiescence}).
   */
  record MembersLost(List<NodeId> members) implements Input {
    public MembersLost {
      members = List.copyOf(members);
    }
  }

  /**
   * Time has passed. The driver sends this input at {@code RaftCore.nextDeadline} at the latest.
   */
  record TimePassed() implements Input {}

  /**
   * Starts an election, as if no leader had been heard for the election timeout. The core ignores
   * this input if the server leads, may not ask for votes, or has promised its leader not to.
   */
  record ElectionTimeout() implements Input {}

  /** Makes a leader give up its leadership. Other servers ignore this input. */
  record StepDown() implements Input {}

  /** A disk or another part outside the core has failed, so the server stops. */
  record Failed(StopReason reason) implements Input {
    public Failed(String reason) {
      this(new StopReason(reason));
    }
  }
}
