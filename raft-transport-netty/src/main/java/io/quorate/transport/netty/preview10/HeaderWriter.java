// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.preview10;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.message.Message;
import io.quorate.message.types.AdminRequest;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.CopyEntries;
import io.quorate.message.types.FollowerReport;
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
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.message.types.TimeoutNow;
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
import org.jspecify.annotations.Nullable;

/** Creates the header of a message: first the common fields, and then those of its type. */
record HeaderWriter(MessageHeader.Builder header) {

  static MessageHeader write(Message message, Preview10.@Nullable Extension extension) {
    MessageHeader.Builder header =
        MessageHeader.newBuilder().setGroup(message.group().value()).setTerm(message.term());
    Fork fork = message.log().fork();
    if (!fork.equals(Fork.NONE)) {
      header.setFork(LogFork.newBuilder()
          .setNumber(fork.number())
          .setIndex(fork.entry().index())
          .setTerm(fork.entry().term()));
    }
    return (extension == null
            ? new HeaderWriter(header).setContent(message)
            : header.setExtension(ExtensionContent.newBuilder().setKind(extension.kind())))
        .build();
  }

  private MessageHeader.Builder setContent(Message message) {
    if (message instanceof PreVote request) {
      return header.setPreVote(PreVoteContent.newBuilder()
          .setLastIndex(request.last().index())
          .setLastTerm(request.last().term()));
    } else if (message instanceof PreVoteResponse response) {
      return header.setPreVoteResponse(VoteResponseContent.newBuilder()
          .setGranted(response.granted())
          .setDiskId(response.diskId())
          .setRemovedAt(response.removedAt()));
    } else if (message instanceof RequestVote request) {
      return header.setRequestVote(RequestVoteContent.newBuilder()
          .setLastIndex(request.last().index())
          .setLastTerm(request.last().term())
          .setTransfer(request.transfer()));
    } else if (message instanceof RequestVoteResponse response) {
      return header.setRequestVoteResponse(VoteResponseContent.newBuilder()
          .setGranted(response.granted())
          .setDiskId(response.diskId())
          .setClockMillis(response.clockMillis()));
    } else if (message instanceof AppendEntries request) {
      return header.setAppendEntries(AppendEntriesContent.newBuilder()
          .setSession(request.session())
          .setPreviousIndex(request.previous().index())
          .setPreviousTerm(request.previous().term())
          .setLeaderCommit(request.leaderCommit())
          .setRound(request.round())
          .setSilence(request.silence())
          .setEntryCount(request.entries().size()));
    } else if (message instanceof AppendEntriesResponse response) {
      return set(response);
    } else if (message instanceof InstallSnapshotResponse response) {
      return header.setInstallSnapshotResponse(InstallSnapshotResponseContent.newBuilder()
          .setSession(response.session())
          .setMatchIndex(response.matchIndex())
          .setDiskId(response.diskId()));
    } else if (message instanceof SnapshotChunk chunk) {
      return set(chunk);
    } else if (message instanceof SnapshotChunkResponse response) {
      return set(response);
    } else if (message instanceof TimeoutNow) {
      return header.setTimeoutNow(TimeoutNowContent.getDefaultInstance());
    } else if (message instanceof ReadIndex request) {
      return header.setReadIndex(ReadIndexContent.newBuilder().setRequest(request.request()));
    } else if (message instanceof ReadIndexResponse response) {
      return set(response);
    } else if (message instanceof Propose request) {
      return header.setPropose(ProposeContent.newBuilder()
          .setRequest(request.request())
          .setCommandCount(request.commands().size()));
    } else if (message instanceof ProposeResponse response) {
      return header.setProposeResponse(ProposeResponseContent.newBuilder()
          .setRequest(response.request())
          .setAppended(response.result() == ProposeResponse.Result.APPENDED)
          .setOverloaded(response.result() == ProposeResponse.Result.OVERLOADED));
    } else if (message instanceof CopyEntries request) {
      return header.setCopyEntries(CopyEntriesContent.newBuilder()
          .setKnownIndex(request.known().index())
          .setKnownTerm(request.known().term()));
    } else if (message instanceof CopiedEntries answer) {
      return header.setCopiedEntries(CopiedEntriesContent.newBuilder()
          .setPreviousIndex(answer.previous().index())
          .setPreviousTerm(answer.previous().term())
          .setEntryCount(answer.entries().size()));
    } else if (message instanceof SeedReport report) {
      return header.setSeedReport(SeedReportContent.newBuilder()
          .setDiskId(report.diskId())
          .setConfiguration(configuration(report.configuration()))
          .setFormed(report.isFormed()));
    } else if (message instanceof AdminRequest request) {
      return header.setAdminRequest(AdminRequestContent.newBuilder().setRequest(request.request()));
    } else if (message instanceof AdminResponse response) {
      return header.setAdminResponse(
          AdminResponseContent.newBuilder().setRequest(response.request()));
    } else if (message instanceof ServerHeartbeat heartbeat) {
      return set(heartbeat);
    }
    throw new IllegalArgumentException("preview 10 has no form for " + message);
  }

  private MessageHeader.Builder set(AppendEntriesResponse response) {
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

  private MessageHeader.Builder set(SnapshotChunk chunk) {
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

  private MessageHeader.Builder set(SnapshotChunkResponse response) {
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

  private MessageHeader.Builder set(ReadIndexResponse response) {
    ReadIndexResponseContent.Builder content =
        ReadIndexResponseContent.newBuilder().setRequest(response.request());
    if (response.isGranted()) {
      content.setIndex(response.index());
    }
    return header.setReadIndexResponse(content);
  }

  private static ByteString configuration(ClusterConfiguration configuration) {
    return UnsafeByteOperations.unsafeWrap(configuration.toBytes().asByteBuffer());
  }

  private MessageHeader.Builder set(ServerHeartbeat heartbeat) {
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
