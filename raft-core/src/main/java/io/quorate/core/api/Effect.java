// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.message.Message;
import io.quorate.message.types.CoreMessage;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.Ruling;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDifference;
import io.quorate.model.internal.CommandOutcome;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An action that the core asks its driver to carry out. {@code RaftCore.flush} returns the effects
 * in the order in which they must begin. An effect need not be complete before the next one begins:
 * messages that must wait for the disk are part of {@link Persist}.
 */
public sealed interface Effect {

  /** Send these messages now. They promise only what is on disk already. */
  record Send(List<Message> messages) implements Effect {}

  /**
   * Write this to the disk, then send the messages, then report {@link Input.Persisted}. Writes
   * complete in the order of their numbers.
   *
   * <p>The messages contain promises, such as a vote or an acknowledgement. Each promise relies on
   * this write or an earlier one. If a message left earlier, a crash could break its promise
   * (dissertation §3.8).
   *
   * @param sequence number of the write: 1, 2, 3 and so on
   * @param hardState new hard state, or null if it has not changed
   * @param base new beginning of the log, or null if it has not changed. The storage removes the
   *     entries up to this point, or all entries if the log does not contain it. A snapshot of this
   *     point is on disk already.
   * @param truncateFrom index of the first entry to remove before the new entries are appended, or
   *     0
   * @param entries entries to append
   * @param thenSend messages to send once all of this is on disk
   */
  record Persist(
      long sequence,
      @Nullable HardState hardState,
      @Nullable SnapshotMetadata base,
      long truncateFrom,
      List<LogEntry> entries,
      List<Message> thenSend)
      implements Effect {

    /**
     * Returns whether there is nothing to write, so that the messages only wait for earlier writes.
     */
    public boolean isBarrier() {
      return hardState == null && base == null && truncateFrom == 0 && entries.isEmpty();
    }
  }

  /**
   * Apply these committed entries to the state machine, then report {@link Input.Applied}.
   *
   * @param entries consecutive entries. A no-op with the reason replaces each command that counts
   *     as failed.
   * @param weight weight of the entries together
   * @param leftOut the replaced commands by their indexes, nearly always none
   * @param failedTimers the outcomes of the entries before which a timer counts as failed, by their
   *     indexes
   */
  record Apply(
      List<LogEntry> entries,
      long weight,
      Map<Long, LogEntry> leftOut,
      Map<Long, CommandOutcome> failedTimers)
      implements Effect {}

  /**
   * Restore the state machine from this snapshot, then report {@link Input.Restored}. The snapshot
   * is on disk, and the log begins after it. Apply no entry before the state is restored.
   */
  record Restore(SnapshotMetadata snapshot) implements Effect {}

  /**
   * Store a received snapshot as one of this server's own, then report
   * {@link Input.SnapshotCreated}. The log already contains its entries, so the state machine need
   * not be restored.
   */
  record KeepSnapshot(SnapshotMetadata snapshot) implements Effect {}

  /**
   * Send the newest snapshot to a follower. It must reach at least the index in the message. If it
   * does not arrive, report {@link Input.SnapshotFailed}; if it does, the follower answers by
   * itself.
   */
  record SendSnapshot(InstallSnapshot message) implements Effect {}

  /** Stop sending a snapshot to this follower, because the follower does not need it any more. */
  record CancelSnapshot(NodeId to) implements Effect {}

  /** A new configuration took effect. The transport must be able to reach its members. */
  record ConfigurationChanged(ClusterConfiguration configuration) implements Effect {}

  /** This server now knows the number of its cluster. The transport needs it. */
  record ClusterKnown(ClusterNumber cluster) implements Effect {}

  /**
   * This server waits for its cluster, and cannot answer requests yet.
   *
   * @param reason description for people of what is missing
   */
  record ClusterAwaited(String reason) implements Effect {}

  /**
   * A membership change has made progress.
   *
   * @param what description for people
   */
  record ChangeProgressed(ChangeRequest request, String what) implements Effect {}

  /** A membership change has ended. */
  record ChangeEnded(ChangeRequest request, ChangeOutcome outcome) implements Effect {}

  /**
   * A leadership transfer has ended.
   *
   * @param failure reason why the target does not lead, or null if it does
   * @param leader current leader, or null if it is unknown
   */
  record TransferEnded(
      TransferRequest request,
      @Nullable String failure,
      @Nullable NodeId leader) implements Effect {}

  /**
   * A request to force a configuration has ended.
   *
   * @param failure reason why the configuration is not in effect, or null if it is committed
   */
  record ForceEnded(ForceRequest request, @Nullable String failure) implements Effect {}

  /**
   * An operator's request to decide a failed command has ended.
   *
   * @param failure reason why the decision is not known to be in effect, or null if it is committed
   */
  record DecisionEnded(DecisionRequest request, @Nullable String failure) implements Effect {}

  /**
   * The command on which the state machine failed counts as failed. Tell its caller, and continue
   * with the entries after it.
   *
   * @param index index of the command, as in {@link Input.ApplyFailed}
   */
  record CommandFailed(long index) implements Effect {}

  /**
   * Continue with the entry on which the state machine failed, at the call that failed.
   *
   * @param index index of the entry, as in {@link Input.ApplyFailed}
   * @param outcome the committed outcome to follow, or null if there is none
   */
  record TryAgain(long index, Attempt attempt, @Nullable CommandOutcome outcome)
      implements Effect {}

  /**
   * The state contains a command that counts as failed. Answer no reads until {@link Restore}
   * replaces the state.
   */
  record SnapshotAwaited() implements Effect {}

  /** Take a snapshot of this server's state machine, then report {@link Input.SnapshotCreated}. */
  record SnapshotNeeded(SnapshotNeed need) implements Effect {}

  /**
   * The state machine makes no progress.
   *
   * @param index index of the entry that the state machine does not finish
   * @param successor voter to which this leader transfers its leadership. Null if this server does
   *     not lead, or if no other voter has applied more.
   */
  record ApplyStalled(long index, @Nullable NodeId successor) implements Effect {}

  /**
   * The cluster has removed this server: a committed configuration does not contain it, and it
   * hears no leader.
   */
  record Removed() implements Effect {}

  /** A member, perhaps this server, has lost its disk, and does not count in quorums any more. */
  record DiskLost(NodeId member) implements Effect {}

  /** The leader has noticed that the state of a follower differs from its own. */
  record StateDiffers(NodeId follower, StateDifference difference) implements Effect {}

  /** The state of this server counts as wrong for this reason now, or does not any more. */
  record DivergenceChanged(Ruling.Blame reason) implements Effect {}

  /** Send this message at once, or drop it if the groups of this server send too many such. */
  record SendCheck(CoreMessage message) implements Effect {}

  /** The core has ignored a message. */
  record MessageIgnored(Message message, String reason) implements Effect {}

  /**
   * This server now follows a configuration that an operator has forced on the log of the sender,
   * which can be this server.
   */
  record ForkFollowed(Fork fork, NodeId sender) implements Effect {}

  /** This server has given up its leadership. */
  record SteppedDown(long term, String reason) implements Effect {}

  /**
   * Read entries from the disk, then answer with {@link Input.EntriesLoaded}.
   *
   * @param request number for the answer
   * @param from index of the first entry
   * @param through index of the last entry. The answer may contain fewer entries, but at least one.
   * @param maxBytes largest number of bytes. The answer contains the first entry in any case.
   * @param isForOthers whether another server needs the entries, and not the own state machine
   */
  record LoadEntries(long request, long from, long through, long maxBytes, boolean isForOthers)
      implements Effect {}

  /**
   * The leader has appended these proposals to its log, one after the other. The outcome of each
   * one is known once its index is applied, or unknown after {@link ProposalsUnknown}.
   *
   * @param first index and term of the first one
   */
  record ProposalsAppended(List<Proposal> proposals, EntryId first) implements Effect {}

  /**
   * This server follows another leader, so the driver forwards these proposals to that leader. The
   * core has not appended them.
   */
  record Forward(List<Proposal> proposals, NodeId leader) implements Effect {}

  /**
   * The core refuses these proposals, and knows no other server that would take them. It has not
   * appended them.
   */
  record ProposalsRefused(List<Proposal> proposals, Refusal reason) implements Effect {}

  /**
   * This server leads no longer. The outcome of its proposals after this index is unknown: a later
   * leader may commit or remove them.
   */
  record ProposalsUnknown(long afterIndex) implements Effect {}

  /**
   * A state machine that has applied everything up to the index may answer these reads.
   *
   * @param validUntil end of the lease that the answers rely on, or Long.MAX_VALUE without a lease.
   *     A read that is not answered by then must be sent to the core again.
   */
  record ReadsReady(List<ReadRequest> reads, long index, long validUntil) implements Effect {}

  /** This server cannot answer these reads. */
  record ReadsFailed(
      List<ReadRequest> reads, Refusal reason, @Nullable NodeId leader) implements Effect {}

  /** The role, the term or the known leader of this server has changed. */
  record RoleChanged(RaftRole role, long term, @Nullable NodeId leader) implements Effect {}

  /** The server has stopped. No more effects follow, except answers to new requests. */
  record Stopped(String reason) implements Effect {}
}
