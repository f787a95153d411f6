// SPDX-License-Identifier: Apache-2.0
package io.quorate.message;

import io.quorate.message.AppendEntriesResponse.Accepted;
import io.quorate.message.AppendEntriesResponse.Refused;
import io.quorate.model.Bytes;
import io.quorate.model.Fork;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.wire.WireWriter;

/**
 * Writes a message for {@link MessageCodec}, as the content of an {@link io.quorate.wire.Envelope}.
 *
 * <pre>
 *   format (1)  group (8)  fork (24)  sender  receiver  term (8)  type (1)  other components
 *   entry: term (8)  time (8)  kind (1)  size (4)  payload
 * </pre>
 */
record MessageEncoder(WireWriter out) {
  static final int FORMAT = 1;

  static Bytes encode(Message message) {
    long chunk = message instanceof SnapshotChunk part ? part.bytes().size() + 4_096L : 0;
    WireWriter out = new WireWriter(Math.toIntExact(256 + message.weight() + chunk));
    Fork fork = message.log().fork();
    out.putByte(FORMAT).putLong(message.group().value());
    out.putLong(fork.number()).putEntryId(fork.entry());
    out.putNode(message.from()).putNode(message.to()).putLong(message.term());
    return new MessageEncoder(out).putComponents(message).toBytes();
  }

  private WireWriter putComponents(Message message) {
    return switch (message) {
      case PreVote request -> type(MessageType.PRE_VOTE).putEntryId(request.last());
      case PreVoteResponse response ->
        type(MessageType.PRE_VOTE_RESPONSE)
            .putBoolean(response.granted())
            .putLong(response.diskId())
            .putLong(response.removedAt())
            .putLong(response.unconfirmedNanos());
      case RequestVote request ->
        type(MessageType.REQUEST_VOTE).putEntryId(request.last()).putBoolean(request.transfer());
      case RequestVoteResponse response ->
        type(MessageType.REQUEST_VOTE_RESPONSE)
            .putBoolean(response.granted())
            .putLong(response.diskId())
            .putLong(response.clockMillis());
      case AppendEntries request ->
        type(MessageType.APPEND_ENTRIES)
            .putLong(request.session())
            .putEntryId(request.previous())
            .putList(request.entries(), this::putEntry)
            .putLong(request.leaderCommit())
            .putLong(request.round())
            .putBoolean(request.silence());
      case AppendEntriesResponse response -> put(response);
      // Such a message says that the receiver has the content on its disk, which no sender knows.
      case InstallSnapshot request ->
        throw new IllegalArgumentException(request + " must be sent in chunks");
      case InstallSnapshotResponse response ->
        type(MessageType.INSTALL_SNAPSHOT_RESPONSE)
            .putLong(response.session())
            .putLong(response.matchIndex())
            .putLong(response.diskId());
      case SnapshotChunk chunk -> put(chunk);
      case SnapshotChunkResponse response ->
        type(MessageType.SNAPSHOT_CHUNK_RESPONSE)
            .putLong(response.session())
            .putEntryId(response.lastIncluded())
            .putInt(response.checksum())
            .putLong(response.received());
      case TimeoutNow _ -> type(MessageType.TIMEOUT_NOW);
      case ReadIndex request -> type(MessageType.READ_INDEX).putLong(request.request());
      case ReadIndexResponse response ->
        type(MessageType.READ_INDEX_RESPONSE).putLong(response.request()).putLong(response.index());
      case CopyEntries request -> type(MessageType.COPY_ENTRIES).putEntryId(request.known());
      case CopiedEntries answer ->
        type(MessageType.COPIED_ENTRIES)
            .putEntryId(answer.previous())
            .putList(answer.entries(), this::putEntry);
      case Propose request ->
        type(MessageType.PROPOSE)
            .putLong(request.request())
            .putByte(request.kind().code())
            .putList(request.commands(), out::putSized);
      case ProposeResponse response -> put(response);
      case SeedReport report ->
        type(MessageType.SEED_REPORT)
            .putLong(report.diskId())
            .putSized(report.configuration().toBytes())
            .putBoolean(report.isFormed());
      case AdminRequest request ->
        type(MessageType.ADMIN_REQUEST)
            .putLong(request.request())
            .putRest(request.operation().toBytes());
      case AdminResponse response ->
        type(MessageType.ADMIN_RESPONSE)
            .putLong(response.request())
            .putRest(response.outcome().toBytes());
      case ServerHeartbeat heartbeat -> put(heartbeat);
      case ExtensionMessage extension ->
        type(MessageType.EXTENSION).putInt(extension.kind()).putSized(extension.content());
    };
  }

  private WireWriter type(MessageType type) {
    return out.putByte(type.code);
  }

  private void putEntry(LogEntry entry) {
    out.putLong(entry.term()).putLong(entry.time());
    out.putByte(entry.kind().code()).putSized(entry.payload());
  }

  private WireWriter put(AppendEntriesResponse response) {
    type(MessageType.APPEND_ENTRIES_RESPONSE).putLong(response.session()).putLong(response.round());
    if (response.result() instanceof Refused refused) {
      out.putBoolean(false).putEntryId(refused.previous()).putEntryId(refused.hint());
    } else {
      out.putBoolean(true).putLong(((Accepted) response.result()).matchIndex());
    }
    FollowerReport report = response.report();
    out.putLong(response.diskId()).putLong(report.lastApplied()).putLong(report.failedIndex());
    out.putBoolean(report.appliedBefore()).putBoolean(report.needsSnapshot());
    out.putLong(report.promiseNanos()).putLong(report.electionTimeoutNanos());
    out.putBoolean(report.silent()).putBoolean(report.diskFull()).putBoolean(report.copies());
    out.putLong(report.clockMillis());
    return out.putLong(report.digest().index()).putLong(report.digest().value());
  }

  private WireWriter put(SnapshotChunk chunk) {
    SnapshotMetadata snapshot = chunk.install().snapshot();
    type(MessageType.SNAPSHOT_CHUNK).putLong(chunk.install().session());
    out.putEntryId(snapshot.lastIncluded()).putSized(snapshot.configuration().toBytes());
    out.putLong(snapshot.configurationIndex()).putList(snapshot.leftOut(), out::putLong);
    out.putLong(snapshot.time()).putLong(chunk.size()).putInt(chunk.checksum());
    return out.putLong(chunk.offset()).putSized(chunk.bytes()).putBoolean(chunk.shared());
  }

  private WireWriter put(ProposeResponse response) {
    // The result travels by its name, and an earlier release cannot decode a name that it lacks.
    return type(MessageType.PROPOSE_RESPONSE)
        .putLong(response.request())
        .putText(response.result().name());
  }

  private WireWriter put(ServerHeartbeat heartbeat) {
    type(MessageType.SERVER_HEARTBEAT).putLong(heartbeat.life());
    out.putList(
        heartbeat.changes(), each -> out.putLong(each.group().value()).putBoolean(each.runs()));
    out.putLong(heartbeat.lastChange()).putLong(heartbeat.heardChange());
    return out.putLong(heartbeat.spreadRequest()).putLong(heartbeat.clockMillis());
  }
}
