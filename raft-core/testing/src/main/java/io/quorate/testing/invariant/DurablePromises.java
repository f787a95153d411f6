// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.CheckMessage;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.CopyEntries;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.CoreMessage.Replaced;
import io.quorate.message.types.CoreMessage.WakeUp;
import io.quorate.message.types.ForwardingMessage.Overloaded;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.Preview10;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.ServerMessage;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message promises nothing that its sender could forget in a crash (dissertation §3.8). When a
 * message leaves, the disk of its sender has the vote that the message grants, the candidacy or
 * leadership that it claims, and the entries that it acknowledges.
 */
public final class DurablePromises {
  private final HardState disk;
  private final LogImage log;
  private final @Nullable LogImage leaderLog;

  /**
   * Creates a check for messages of a server with this disk.
   *
   * @param leaderLog log of the receiver if it is the leader of the message's term, else null. The
   *     acknowledged entries must be those of the leader.
   */
  public DurablePromises(HardState disk, LogImage log, @Nullable LogImage leaderLog) {
    this.disk = disk;
    this.log = log;
    this.leaderLog = leaderLog;
  }

  /** Checks that the disk backs everything that the message promises. */
  public void check(Message message) {
    Optional<String> missing = switch (message) {
      case RequestVote request -> vote(request.term(), request.from());
      case RequestVoteResponse response ->
        response.granted()
            ? vote(response.term(), response.to()).or(() -> disk(response.diskId()))
            : Optional.empty();
      case AppendEntries request -> vote(request.term(), request.from());
      case AppendEntriesResponse response -> missingFor(response);
      case InstallSnapshot request -> vote(request.term(), request.from());
      case InstallSnapshotResponse response ->
        response.matchIndex() == 0
            ? Optional.empty()
            : entries(response.term(), response.matchIndex(), response.diskId());
      case TimeoutNow request -> vote(request.term(), request.from());
      case Preview10.Old _ ->
        Optional.empty(); // Only a ping to a silent member has this mark here.
      case Propose request -> missingFor(request);
      case SeedReport report -> missingFor(report);
      case PreVote _,
          PreVoteResponse _,
          SnapshotChunk _,
          SnapshotChunkResponse _,
          ReadIndex _,
          ReadIndexResponse _,
          CopyEntries _,
          CopiedEntries _,
          ProposeResponse _,
          AdminRequest _,
          AdminResponse _,
          Overloaded _,
          Call _,
          WakeUp _,
          Removed _,
          Replaced _,
          CheckMessage _,
          ServerMessage _ -> Optional.empty();
    };
    if (missing.isPresent()) {
      throw new InvariantViolation(
          Property.DURABLE_PROMISES, message + " was sent, but " + missing.get());
    }
  }

  private Optional<String> missingFor(AppendEntriesResponse response) {
    if (!(response.result() instanceof AppendEntriesResponse.Accepted accepted)) {
      return Optional.empty();
    }
    return entries(response.term(), accepted.matchIndex(), response.diskId());
  }

  /**
   * Returns what is wrong if the disk lacks entries up to {@code match} of the leader of this term.
   */
  private Optional<String> entries(long term, long match, long diskId) {
    if (disk.term() < term) {
      return Optional.of("the disk is in term " + disk.term());
    }
    if (disk.term() > term) {
      // One write contained the acknowledged entries and then entries of a later leader, which may
      // have replaced them. That leader was elected by a server that had the acknowledged entries,
      // or without the vote of this one.
      return disk(diskId);
    }
    if (log.last().index() < match) {
      return Optional.of("the log on the disk ends with " + log.last());
    }
    long acknowledged = log.termAt(match);
    long expected = leaderLog == null ? -1 : leaderLog.termAt(match);
    if (acknowledged >= 0 && expected >= 0 && acknowledged != expected) {
      return Optional.of("entry " + match + " on the disk has term " + acknowledged
          + ", that of the leader has term " + expected);
    }
    return disk(diskId);
  }

  private Optional<String> missingFor(Propose request) {
    // The simulation has no wire, which would drop such a message.
    return request.request() < 0 || request.request() > Message.MAX_COUNT
        ? Optional.of("no transport has to carry its number")
        : Optional.empty();
  }

  private Optional<String> missingFor(SeedReport report) {
    ClusterConfiguration first = report.configuration();
    // One write may contain a first configuration and then another cluster, which makes it void.
    boolean isVoid = disk.cluster().isKnown() && !disk.cluster().equals(first.cluster());
    boolean isOnDisk = !first.cluster().isKnown()
        || report.isFormed()
        || isVoid
        || first.cluster().compareTo(log.configuration().cluster()) <= 0;
    return isOnDisk ? disk(report.diskId()) : Optional.of("the disk has " + log.configuration());
  }

  /** Returns what is wrong if the message names another disk than that of its sender. */
  private Optional<String> disk(long diskId) {
    return diskId == disk.diskId()
        ? Optional.empty()
        : Optional.of("it names disk " + diskId + ", the disk is " + disk.diskId());
  }

  /**
   * Returns what is wrong if the disk does not record the vote for this candidate. A disk in a
   * later term is fine, because the sender can give no other vote in this term any more.
   */
  private Optional<String> vote(long term, NodeId candidate) {
    boolean backed =
        disk.term() > term || (disk.term() == term && candidate.equals(disk.votedFor()));
    return backed ? Optional.empty() : Optional.of("the disk has " + disk);
  }
}
