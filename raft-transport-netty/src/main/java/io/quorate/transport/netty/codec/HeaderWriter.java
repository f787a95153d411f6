// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.message.AdminRequest;
import io.quorate.message.AdminResponse;
import io.quorate.message.AppendEntries;
import io.quorate.message.AppendEntriesResponse;
import io.quorate.message.AppendEntriesResponse.Accepted;
import io.quorate.message.AppendEntriesResponse.Refused;
import io.quorate.message.CopiedEntries;
import io.quorate.message.CopyEntries;
import io.quorate.message.ExtensionMessage;
import io.quorate.message.FollowerReport;
import io.quorate.message.InstallSnapshot;
import io.quorate.message.InstallSnapshotResponse;
import io.quorate.message.Message;
import io.quorate.message.PreVote;
import io.quorate.message.PreVoteResponse;
import io.quorate.message.Propose;
import io.quorate.message.ProposeResponse;
import io.quorate.message.ReadIndex;
import io.quorate.message.ReadIndexResponse;
import io.quorate.message.RequestVote;
import io.quorate.message.RequestVoteResponse;
import io.quorate.message.SeedReport;
import io.quorate.message.ServerHeartbeat;
import io.quorate.message.SnapshotChunk;
import io.quorate.message.SnapshotChunkResponse;
import io.quorate.message.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Fork;
import io.quorate.model.SnapshotMetadata;
import io.quorate.transport.netty.proto.AdminRequestContent;
import io.quorate.transport.netty.proto.AdminResponseContent;
import io.quorate.transport.netty.proto.AppendEntriesContent;
import io.quorate.transport.netty.proto.AppendEntriesResponseContent;
import io.quorate.transport.netty.proto.CopiedEntriesContent;
import io.quorate.transport.netty.proto.CopyEntriesContent;
import io.quorate.transport.netty.proto.ExtensionContent;
import io.quorate.transport.netty.proto.InstallSnapshotResponseContent;
import io.quorate.transport.netty.proto.LogFork;
import io.quorate.transport.netty.proto.MessageHeader;
import io.quorate.transport.netty.proto.PreVoteContent;
import io.quorate.transport.netty.proto.ProposeContent;
import io.quorate.transport.netty.proto.ProposeResponseContent;
import io.quorate.transport.netty.proto.ReadIndexContent;
import io.quorate.transport.netty.proto.ReadIndexResponseContent;
import io.quorate.transport.netty.proto.RefusedAppend;
import io.quorate.transport.netty.proto.RequestVoteContent;
import io.quorate.transport.netty.proto.SeedReportContent;
import io.quorate.transport.netty.proto.ServerHeartbeatContent;
import io.quorate.transport.netty.proto.SnapshotChunkContent;
import io.quorate.transport.netty.proto.SnapshotChunkResponseContent;
import io.quorate.transport.netty.proto.TimeoutNowContent;
import io.quorate.transport.netty.proto.VoteResponseContent;

/**
 * Creates the header of a message: first the common fields, and then those of its type. Small
 * appends and acknowledgements usually travel as {@link MergedMessages} instead. So that class must
 * encode a new field of these messages too, or {@link MergedMessages#sizeOf} must return 0 for a
 * message that uses the field.
 */
public record HeaderWriter(MessageHeader.Builder header)
    implements Message.Handler<MessageHeader.Builder> {

  /**
   * Returns the header of a message.
   *
   * @throws IllegalArgumentException if the message is an {@link InstallSnapshot}
   */
  public static MessageHeader write(Message message) {
    MessageHeader.Builder header =
        MessageHeader.newBuilder().setGroup(message.group().value()).setTerm(message.term());
    Fork fork = message.log().fork();
    if (!fork.equals(Fork.NONE)) {
      header.setFork(LogFork.newBuilder()
          .setNumber(fork.number())
          .setIndex(fork.entry().index())
          .setTerm(fork.entry().term()));
    }
    return message.dispatch(new HeaderWriter(header)).build();
  }

  @Override
  public MessageHeader.Builder onPreVote(PreVote request) {
    return header.setPreVote(PreVoteContent.newBuilder()
        .setLastIndex(request.last().index())
        .setLastTerm(request.last().term()));
  }

  @Override
  public MessageHeader.Builder onPreVoteResponse(PreVoteResponse response) {
    return header.setPreVoteResponse(VoteResponseContent.newBuilder()
        .setGranted(response.granted())
        .setDiskId(response.diskId())
        .setRemovedAt(response.removedAt()));
  }

  @Override
  public MessageHeader.Builder onRequestVote(RequestVote request) {
    return header.setRequestVote(RequestVoteContent.newBuilder()
        .setLastIndex(request.last().index())
        .setLastTerm(request.last().term())
        .setTransfer(request.transfer()));
  }

  @Override
  public MessageHeader.Builder onRequestVoteResponse(RequestVoteResponse response) {
    return header.setRequestVoteResponse(VoteResponseContent.newBuilder()
        .setGranted(response.granted())
        .setDiskId(response.diskId())
        .setClockMillis(response.clockMillis()));
  }

  @Override
  public MessageHeader.Builder onAppendEntries(AppendEntries request) {
    return header.setAppendEntries(AppendEntriesContent.newBuilder()
        .setSession(request.session())
        .setPreviousIndex(request.previous().index())
        .setPreviousTerm(request.previous().term())
        .setLeaderCommit(request.leaderCommit())
        .setRound(request.round())
        .setSilence(request.silence())
        .setEntryCount(request.entries().size()));
  }

  @Override
  public MessageHeader.Builder onAppendEntriesResponse(AppendEntriesResponse response) {
    FollowerReport report = response.report();
    AppendEntriesResponseContent.Builder content = AppendEntriesResponseContent.newBuilder()
        .setSession(response.session())
        .setRound(response.round())
        .setDiskId(response.diskId())
        .setLastApplied(report.lastApplied())
        .setFailedIndex(report.failedIndex())
        .setAppliedBefore(report.appliedBefore())
        .setNeedsSnapshot(report.needsSnapshot())
        .setPromiseNanos(report.promiseNanos())
        .setElectionTimeoutNanos(report.electionTimeoutNanos())
        .setSilent(report.silent())
        .setDiskFull(report.diskFull())
        .setCopies(report.copies())
        .setClockMillis(report.clockMillis())
        .setDigestIndex(report.digest().index())
        .setDigest(report.digest().value());
    if (response.result() instanceof Refused refused) {
      content.setRefused(RefusedAppend.newBuilder()
          .setPreviousIndex(refused.previous().index())
          .setPreviousTerm(refused.previous().term())
          .setHintIndex(refused.hint().index())
          .setHintTerm(refused.hint().term()));
    } else if (response.result() instanceof Accepted accepted) {
      content.setMatchIndex(accepted.matchIndex());
    }
    return header.setAppendEntriesResponse(content);
  }

  @Override
  public MessageHeader.Builder onInstallSnapshot(InstallSnapshot request) {
    // Such a message says that the receiver has the content on its disk, which the sender cannot
    // know.
    throw new IllegalArgumentException(request + " must be sent in chunks");
  }

  @Override
  public MessageHeader.Builder onInstallSnapshotResponse(InstallSnapshotResponse response) {
    return header.setInstallSnapshotResponse(InstallSnapshotResponseContent.newBuilder()
        .setSession(response.session())
        .setMatchIndex(response.matchIndex())
        .setDiskId(response.diskId()));
  }

  @Override
  public MessageHeader.Builder onSnapshotChunk(SnapshotChunk chunk) {
    SnapshotMetadata snapshot = chunk.install().snapshot();
    return header.setSnapshotChunk(SnapshotChunkContent.newBuilder()
        .setSession(chunk.install().session())
        .setLastIncludedIndex(snapshot.lastIncluded().index())
        .setLastIncludedTerm(snapshot.lastIncluded().term())
        .setConfigurationIndex(snapshot.configurationIndex())
        .setConfiguration(configuration(snapshot.configuration()))
        .setSize(chunk.size())
        .setChecksum(chunk.checksum())
        .setOffset(chunk.offset())
        .setShared(chunk.shared())
        .addAllLeftOut(snapshot.leftOut())
        .setTime(snapshot.time()));
  }

  @Override
  public MessageHeader.Builder onSnapshotChunkResponse(SnapshotChunkResponse response) {
    SnapshotChunkResponseContent.Builder content = SnapshotChunkResponseContent.newBuilder()
        .setSession(response.session())
        .setLastIncludedIndex(response.lastIncluded().index())
        .setLastIncludedTerm(response.lastIncluded().term())
        .setChecksum(response.checksum());
    if (response.received() >= 0) {
      content.setReceived(response.received());
    }
    return header.setSnapshotChunkResponse(content);
  }

  @Override
  public MessageHeader.Builder onTimeoutNow(TimeoutNow request) {
    return header.setTimeoutNow(TimeoutNowContent.getDefaultInstance());
  }

  @Override
  public MessageHeader.Builder onReadIndex(ReadIndex request) {
    return header.setReadIndex(ReadIndexContent.newBuilder().setRequest(request.request()));
  }

  @Override
  public MessageHeader.Builder onReadIndexResponse(ReadIndexResponse response) {
    ReadIndexResponseContent.Builder content =
        ReadIndexResponseContent.newBuilder().setRequest(response.request());
    if (response.isGranted()) {
      content.setIndex(response.index());
    }
    return header.setReadIndexResponse(content);
  }

  @Override
  public MessageHeader.Builder onPropose(Propose request) {
    return header.setPropose(ProposeContent.newBuilder()
        .setRequest(request.request())
        .setCommandCount(request.commands().size()));
  }

  @Override
  public MessageHeader.Builder onProposeResponse(ProposeResponse response) {
    return header.setProposeResponse(ProposeResponseContent.newBuilder()
        .setRequest(response.request())
        .setAppended(response.result() == ProposeResponse.Result.APPENDED)
        .setOverloaded(response.result() == ProposeResponse.Result.OVERLOADED));
  }

  @Override
  public MessageHeader.Builder onCopyEntries(CopyEntries request) {
    return header.setCopyEntries(CopyEntriesContent.newBuilder()
        .setKnownIndex(request.known().index())
        .setKnownTerm(request.known().term()));
  }

  @Override
  public MessageHeader.Builder onCopiedEntries(CopiedEntries answer) {
    return header.setCopiedEntries(CopiedEntriesContent.newBuilder()
        .setPreviousIndex(answer.previous().index())
        .setPreviousTerm(answer.previous().term())
        .setEntryCount(answer.entries().size()));
  }

  @Override
  public MessageHeader.Builder onSeedReport(SeedReport report) {
    return header.setSeedReport(SeedReportContent.newBuilder()
        .setDiskId(report.diskId())
        .setConfiguration(configuration(report.configuration()))
        .setFormed(report.isFormed()));
  }

  private static ByteString configuration(ClusterConfiguration configuration) {
    return UnsafeByteOperations.unsafeWrap(configuration.toBytes().asByteBuffer());
  }

  @Override
  public MessageHeader.Builder onAdminRequest(AdminRequest request) {
    return header.setAdminRequest(AdminRequestContent.newBuilder().setRequest(request.request()));
  }

  @Override
  public MessageHeader.Builder onAdminResponse(AdminResponse response) {
    return header.setAdminResponse(
        AdminResponseContent.newBuilder().setRequest(response.request()));
  }

  @Override
  public MessageHeader.Builder onExtension(ExtensionMessage message) {
    return header.setExtension(ExtensionContent.newBuilder().setKind(message.kind()));
  }

  @Override
  public MessageHeader.Builder onServerHeartbeat(ServerHeartbeat heartbeat) {
    ServerHeartbeatContent.Builder content = ServerHeartbeatContent.newBuilder()
        .setLife(heartbeat.life())
        .setLastChange(heartbeat.lastChange())
        .setHeardChange(heartbeat.heardChange())
        .setSpreadRequest(heartbeat.spreadRequest())
        .setClockMillis(heartbeat.clockMillis());
    heartbeat
        .changes()
        .forEach(
            change -> content.addChanges(2 * change.group().value() + (change.runs() ? 1 : 0)));
    return header.setServerHeartbeat(content);
  }
}
