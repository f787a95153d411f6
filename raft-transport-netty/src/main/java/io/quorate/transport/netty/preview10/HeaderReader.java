// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.preview10;

import com.google.protobuf.ByteString;
import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.AppendEntriesResponse.Result;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.CopyEntries;
import io.quorate.message.types.FollowerReport;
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
import io.quorate.message.types.ServerHeartbeat;
import io.quorate.message.types.ServerHeartbeat.Change;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDigest;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.proto.AppendEntriesContent;
import io.quorate.transport.netty.proto.AppendEntriesResponseContent;
import io.quorate.transport.netty.proto.CopiedEntriesContent;
import io.quorate.transport.netty.proto.CopyEntriesContent;
import io.quorate.transport.netty.proto.InstallSnapshotResponseContent;
import io.quorate.transport.netty.proto.LogFork;
import io.quorate.transport.netty.proto.MessageHeader;
import io.quorate.transport.netty.proto.PreVoteContent;
import io.quorate.transport.netty.proto.ProposeContent;
import io.quorate.transport.netty.proto.ProposeResponseContent;
import io.quorate.transport.netty.proto.ReadIndexResponseContent;
import io.quorate.transport.netty.proto.RefusedAppend;
import io.quorate.transport.netty.proto.RequestVoteContent;
import io.quorate.transport.netty.proto.SeedReportContent;
import io.quorate.transport.netty.proto.ServerHeartbeatContent;
import io.quorate.transport.netty.proto.SnapshotChunkContent;
import io.quorate.transport.netty.proto.SnapshotChunkResponseContent;
import io.quorate.transport.netty.proto.VoteResponseContent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates a message from a frame.
 *
 * <p>Throws an {@link IllegalArgumentException} or a {@link ProtocolException} if the frame
 * contains no valid message. The core relies on these checks: it stops the server if it cannot
 * handle a message.
 *
 * @param from sender, as the handshake has named it
 * @param to this server
 */
record HeaderReader(LogId log, NodeId from, NodeId to, long term, Frame frame) {
  HeaderReader {
    count("term", term);
  }

  /** Returns the message, or null if only a later version knows its type. */
  static @Nullable Message read(Frame frame, NodeId from, NodeId to) throws ProtocolException {
    MessageHeader header = frame.header(MessageHeader.parser());
    int configurationBytes = header.getSnapshotChunk().getConfiguration().size()
        + header.getSeedReport().getConfiguration().size();
    if (frame.headerBytes() - configurationBytes > Frame.MAX_HEADER_BYTES) {
      throw new ProtocolException("a header of " + frame.headerBytes()
          + " B is too large, because only " + configurationBytes + " B of it are a configuration");
    }
    Fork fork = header.hasFork() ? fork(header.getFork()) : Fork.NONE;
    LogId log = new LogId(new GroupId(header.getGroup()), fork);
    return new HeaderReader(log, from, to, header.getTerm(), frame).content(header);
  }

  private static Fork fork(LogFork sent) {
    return new Fork(sent.getNumber(), id(sent.getIndex(), sent.getTerm()));
  }

  private @Nullable Message content(MessageHeader header) throws ProtocolException {
    return switch (header.getContentCase()) {
      case PRE_VOTE -> preVote(header.getPreVote());
      case PRE_VOTE_RESPONSE -> preVoteResponse(header.getPreVoteResponse());
      case REQUEST_VOTE -> requestVote(header.getRequestVote());
      case REQUEST_VOTE_RESPONSE -> requestVoteResponse(header.getRequestVoteResponse());
      case APPEND_ENTRIES -> appendEntries(header.getAppendEntries());
      case APPEND_ENTRIES_RESPONSE -> appendEntriesResponse(header.getAppendEntriesResponse());
      case INSTALL_SNAPSHOT_RESPONSE ->
        installSnapshotResponse(header.getInstallSnapshotResponse());
      case SNAPSHOT_CHUNK -> snapshotChunk(header.getSnapshotChunk());
      case SNAPSHOT_CHUNK_RESPONSE -> snapshotChunkResponse(header.getSnapshotChunkResponse());
      case TIMEOUT_NOW -> new TimeoutNow(log, from, to, term);
      case READ_INDEX ->
        new ReadIndex(
            log, from, to, term, count("request", header.getReadIndex().getRequest()), 0);
      case READ_INDEX_RESPONSE -> readIndexResponse(header.getReadIndexResponse());
      case COPY_ENTRIES -> copyEntries(header.getCopyEntries());
      case COPIED_ENTRIES -> copiedEntries(header.getCopiedEntries());
      case PROPOSE -> propose(header.getPropose());
      case PROPOSE_RESPONSE -> proposeResponse(header.getProposeResponse());
      case SEED_REPORT -> seedReport(header.getSeedReport());
      case ADMIN_REQUEST ->
        new AdminRequest(
            log,
            from,
            to,
            term,
            header.getAdminRequest().getRequest(),
            false,
            AdminRequest.Operation.fromBytes(frame.payload()));
      case ADMIN_RESPONSE ->
        new AdminResponse(
            log,
            from,
            to,
            term,
            header.getAdminResponse().getRequest(),
            AdminResponse.Outcome.fromBytes(frame.payload()));
      case SERVER_HEARTBEAT -> serverHeartbeat(header.getServerHeartbeat());
      case EXTENSION ->
        new Preview10.Extension(header.getExtension().getKind(), frame.payload())
            .toMessage(log, from, to, term);
      case CONTENT_NOT_SET -> null;
    };
  }

  private Message preVote(PreVoteContent content) {
    EntryId last = id(content.getLastIndex(), content.getLastTerm());
    return new PreVote(log, from, to, term, last);
  }

  private Message preVoteResponse(VoteResponseContent content) {
    return new PreVoteResponse(
        log,
        from,
        to,
        term,
        content.getGranted(),
        content.getDiskId(),
        count("removed at", content.getRemovedAt()));
  }

  private Message requestVote(RequestVoteContent content) {
    EntryId last = id(content.getLastIndex(), content.getLastTerm());
    return new RequestVote(log, from, to, term, last, content.getTransfer());
  }

  private Message requestVoteResponse(VoteResponseContent content) {
    return new RequestVoteResponse(
        log,
        from,
        to,
        term,
        content.getGranted(),
        content.getDiskId(),
        count("clock", content.getClockMillis()));
  }

  private Message appendEntries(AppendEntriesContent content) throws ProtocolException {
    EntryId previous = id(content.getPreviousIndex(), content.getPreviousTerm());
    List<LogEntry> entries =
        EntriesPayload.read(frame.payloadBuffer(), content.getEntryCount(), previous.index() + 1);
    return new AppendEntries(
        log,
        from,
        to,
        term,
        count("session", content.getSession()),
        previous,
        entries,
        count("leader commit", content.getLeaderCommit()),
        count("round", content.getRound()),
        content.getSilence());
  }

  private Message copyEntries(CopyEntriesContent content) {
    return new CopyEntries(
        log, from, to, term, id(content.getKnownIndex(), content.getKnownTerm()));
  }

  private Message copiedEntries(CopiedEntriesContent content) throws ProtocolException {
    EntryId previous = id(content.getPreviousIndex(), content.getPreviousTerm());
    List<LogEntry> entries =
        EntriesPayload.read(frame.payloadBuffer(), content.getEntryCount(), previous.index() + 1);
    return new CopiedEntries(log, from, to, term, previous, entries);
  }

  private @Nullable Message appendEntriesResponse(AppendEntriesResponseContent content) {
    Result result = result(content);
    return result == null
        ? null
        : new AppendEntriesResponse(
            log,
            from,
            to,
            term,
            count("session", content.getSession()),
            count("round", content.getRound()),
            result,
            content.getDiskId(),
            report(content));
  }

  private static FollowerReport report(AppendEntriesResponseContent content) {
    return new FollowerReport(
        count("last applied", content.getLastApplied()),
        count("failed index", content.getFailedIndex()),
        content.getAppliedBefore(),
        content.getNeedsSnapshot(),
        count("promise", content.getPromiseNanos()),
        count("election timeout", content.getElectionTimeoutNanos()),
        content.getSilent(),
        content.getDiskFull(),
        content.getCopies(),
        count("clock", content.getClockMillis()),
        new StateDigest(count("digest index", content.getDigestIndex()), content.getDigest()));
  }

  private static @Nullable Result result(AppendEntriesResponseContent content) {
    return switch (content.getResultCase()) {
      case MATCH_INDEX -> new Accepted(count("match index", content.getMatchIndex()));
      case REFUSED -> {
        RefusedAppend refused = content.getRefused();
        yield new Refused(
            id(refused.getPreviousIndex(), refused.getPreviousTerm()),
            id(refused.getHintIndex(), refused.getHintTerm()));
      }
      case RESULT_NOT_SET -> null;
    };
  }

  private Message installSnapshotResponse(InstallSnapshotResponseContent content) {
    return new InstallSnapshotResponse(
        log,
        from,
        to,
        term,
        count("session", content.getSession()),
        count("match index", content.getMatchIndex()),
        content.getDiskId());
  }

  private Message snapshotChunk(SnapshotChunkContent content) {
    SnapshotMetadata snapshot = new SnapshotMetadata(
        id(content.getLastIncludedIndex(), content.getLastIncludedTerm()),
        configuration(content.getConfiguration()),
        content.getConfigurationIndex(),
        content.getLeftOutList(),
        count("time", content.getTime()));
    InstallSnapshot install =
        new InstallSnapshot(log, from, to, term, count("session", content.getSession()), snapshot);
    if (snapshot.lastIncluded().term() > term) {
      throw new IllegalArgumentException("a leader of term " + term
          + " has a snapshot of a later term: " + snapshot.lastIncluded());
    }
    Bytes bytes = frame.payload();
    long size = count("size", content.getSize());
    long offset = count("offset", content.getOffset());
    // Does not add offset and size, because a huge offset could make the sum negative.
    if (offset > size - bytes.size()) {
      throw new IllegalArgumentException("a chunk of " + bytes.size() + " B at offset " + offset
          + " does not fit into a snapshot of " + size + " B");
    }
    return new SnapshotChunk(
        install, size, content.getChecksum(), offset, bytes, content.getShared());
  }

  private static ClusterConfiguration configuration(ByteString bytes) {
    return ClusterConfiguration.fromBytes(Bytes.wrap(bytes.toByteArray()));
  }

  private Message snapshotChunkResponse(SnapshotChunkResponseContent content) {
    return new SnapshotChunkResponse(
        log,
        from,
        to,
        term,
        count("session", content.getSession()),
        id(content.getLastIncludedIndex(), content.getLastIncludedTerm()),
        content.getChecksum(),
        content.hasReceived() ? count("received", content.getReceived()) : -1);
  }

  private Message readIndexResponse(ReadIndexResponseContent content) {
    return new ReadIndexResponse(
        log,
        from,
        to,
        term,
        count("request", content.getRequest()),
        content.hasIndex() ? count("index", content.getIndex()) : -1);
  }

  private Message propose(ProposeContent content) throws ProtocolException {
    List<LogEntry> commands =
        EntriesPayload.read(frame.payloadBuffer(), content.getCommandCount(), 1);
    return new Propose(
        log,
        from,
        to,
        term,
        count("request", content.getRequest()),
        false,
        commands.isEmpty() ? EntryKind.SESSION_COMMAND : commands.get(0).kind(),
        commands.stream().map(LogEntry::payload).toList());
  }

  private Message proposeResponse(ProposeResponseContent content) {
    return new ProposeResponse(
        log,
        from,
        to,
        term,
        count("request", content.getRequest()),
        content.getAppended()
            ? ProposeResponse.Result.APPENDED
            : content.getOverloaded()
                ? ProposeResponse.Result.OVERLOADED
                : ProposeResponse.Result.REFUSED);
  }

  private Message seedReport(SeedReportContent content) {
    return new SeedReport(
        log,
        from,
        to,
        content.getDiskId(),
        configuration(content.getConfiguration()),
        content.getFormed());
  }

  private Message serverHeartbeat(ServerHeartbeatContent content) {
    return new ServerHeartbeat(
        from,
        to,
        content.getLife(),
        content.getChangesList().stream()
            .map(change -> new Change(new GroupId(change >>> 1), (change & 1) == 1))
            .toList(),
        count("last change", content.getLastChange()),
        count("heard change", content.getHeardChange()),
        content.getSpreadRequest(),
        count("clock", content.getClockMillis()),
        false);
  }

  static EntryId id(long index, long term) {
    return new EntryId(count("index", index), count("term", term));
  }

  /** Returns the value, which is unsigned in a header, if it is within the limit. */
  static long count(String name, long value) {
    if (value < 0 || value > Message.MAX_COUNT) {
      throw new IllegalArgumentException(
          name + " " + Long.toUnsignedString(value) + " is above " + Message.MAX_COUNT);
    }
    return value;
  }
}
