// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.CheckMessage.BacklogRequest;
import io.quorate.message.types.CheckMessage.BacklogResponse;
import io.quorate.message.types.CheckMessage.CommitDelay;
import io.quorate.message.types.CheckMessage.DigestReport;
import io.quorate.message.types.CheckMessage.DigestVerdict;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.CoreMessage.Removed;
import io.quorate.message.types.CoreMessage.Replaced;
import io.quorate.message.types.CoreMessage.WakeUp;
import io.quorate.message.types.ForwardingMessage.Overloaded;
import io.quorate.message.types.ServerMessage.GroupDataRequest;
import io.quorate.message.types.ServerMessage.GroupDataResponse;
import io.quorate.message.types.ServerMessage.Ping;
import io.quorate.message.types.ServerMessage.PingResponse;
import io.quorate.message.types.ServerMessage.StatusRequest;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDigest;
import io.quorate.wire.WireWriter;
import java.util.List;

/**
 * Writes the one encoding of messages, which {@link MessageDecoder} reads.
 *
 * <pre>
 *   whole    format (1)  sender  receiver  message
 *   message  type (1)  place (1)  [group  [fork]  term]  other components
 *   entry    term  time (8)  kind (1)  size (4)  payload
 * </pre>
 *
 * <p>A term, index or other count has a variable length, and a constant is its position in its
 * enum.
 */
public class MessageEncoder {
  static final int FORMAT = 2;

  /** The log that a message refers to. */
  enum Place {
    SERVER,
    FIRST_GROUP,
    GROUP,
    FORK
  }

  final WireWriter out;

  MessageEncoder(WireWriter out) {
    this.out = out;
  }

  /** Returns a message with its sender and receiver. */
  public static Bytes encode(Message message) {
    WireWriter out = writerFor(message).putByte(FORMAT);
    write(message, out.putNode(message.from()).putNode(message.to()));
    return out.toBytes();
  }

  /** Returns a writer that seldom has to grow, which would copy the entries again. */
  static WireWriter writerFor(Message message) {
    long chunk = message instanceof SnapshotChunk part ? part.bytes().size() + 4_096L : 0;
    return new WireWriter(Math.toIntExact(256 + message.weight() + chunk));
  }

  /** Writes a message for a connection that knows the sender and the receiver. */
  public static void write(Message message, WireWriter out) {
    new MessageEncoder(out).put(message);
  }

  void put(Message message) {
    switch (message) {
      case Preview10.Old old -> put(old.message()); // Netty knows better from its handshake.
      case PreVote request -> head(MessageType.PRE_VOTE, request).id(request.last());
      case PreVoteResponse response ->
        head(MessageType.PRE_VOTE_RESPONSE, response)
            .flag(response.granted())
            .number(response.diskId())
            .count(response.removedAt())
            .count(response.unconfirmedNanos());
      case RequestVote request ->
        head(MessageType.REQUEST_VOTE, request).id(request.last()).flag(request.transfer());
      case RequestVoteResponse response ->
        head(MessageType.REQUEST_VOTE_RESPONSE, response)
            .flag(response.granted())
            .number(response.diskId())
            .count(response.clockMillis());
      case AppendEntries request -> {
        head(MessageType.APPEND_ENTRIES, request).count(request.session());
        entries(request.previous(), request.entries());
        count(request.leaderCommit()).count(request.round()).flag(request.silence());
      }
      case AppendEntriesResponse response -> acknowledgement(response);
      // Such a message says that the receiver has the content on its disk, which no sender knows.
      case InstallSnapshot request ->
        throw new IllegalArgumentException(request + " must be sent in chunks");
      case InstallSnapshotResponse response ->
        head(MessageType.INSTALL_SNAPSHOT_RESPONSE, response)
            .count(response.session())
            .count(response.matchIndex())
            .number(response.diskId());
      case SnapshotChunk chunk -> chunk(chunk);
      case SnapshotChunkResponse response -> {
        head(MessageType.SNAPSHOT_CHUNK_RESPONSE, response).count(response.session());
        id(response.lastIncluded()).out.putInt(response.checksum());
        count(response.received());
      }
      case TimeoutNow order -> head(MessageType.TIMEOUT_NOW, order);
      case ReadIndex request ->
        head(MessageType.READ_INDEX, request).count(request.request()).number(request.diskId());
      case ReadIndexResponse response ->
        head(MessageType.READ_INDEX_RESPONSE, response)
            .count(response.request())
            .count(response.index());
      case CopyEntries request -> head(MessageType.COPY_ENTRIES, request).id(request.known());
      case CopiedEntries answer ->
        head(MessageType.COPIED_ENTRIES, answer).entries(answer.previous(), answer.entries());
      case Propose request ->
        head(MessageType.PROPOSE, request)
            .count(request.request())
            .flag(request.chained())
            .commands(request);
      case ProposeResponse response ->
        head(MessageType.PROPOSE_RESPONSE, response)
            .count(response.request())
            .constant(response.result());
      case SeedReport report ->
        head(MessageType.SEED_REPORT, report)
            .number(report.diskId())
            .bytes(report.configuration().toBytes())
            .flag(report.isFormed());
      case AdminRequest request ->
        head(MessageType.ADMIN_REQUEST, request)
            .number(request.request())
            .flag(request.insists())
            .out
            .putRest(request.operation().toBytes());
      case AdminResponse response ->
        head(MessageType.ADMIN_RESPONSE, response)
            .number(response.request())
            .out
            .putRest(response.outcome().toBytes());
      case ServerHeartbeat heartbeat -> changes(heartbeat).flag(heartbeat.byPriority());
      case Call call -> head(MessageType.CALL, call);
      case WakeUp request -> head(MessageType.WAKE_UP, request).number(request.diskId());
      case Removed news ->
        head(MessageType.REMOVED, news).number(news.diskId()).count(news.removedAt());
      case Replaced news -> head(MessageType.REPLACED, news);
      case Overloaded news -> head(MessageType.OVERLOADED, news).out.putText(news.reason());
      case DigestReport report ->
        head(MessageType.DIGEST_REPORT, report)
            .ruling(report.ruling())
            .digest(report.newest())
            .flag(report.restarted());
      case DigestVerdict verdict ->
        head(MessageType.DIGEST_VERDICT, verdict)
            .ruling(verdict.ruling())
            .count(verdict.lastIndex())
            .flag(verdict.asks())
            .flag(verdict.named());
      case BacklogRequest request -> head(MessageType.BACKLOG_REQUEST, request);
      case BacklogResponse response ->
        head(MessageType.BACKLOG_RESPONSE, response)
            .number(response.backlogs().ofMajority())
            .number(response.backlogs().smallest());
      case CommitDelay consent ->
        head(MessageType.COMMIT_DELAY, consent).count(consent.delayNanos());
      case Wait wait ->
        head(MessageType.WAIT, wait)
            .constant(wait.signal())
            .number(wait.askedAt())
            .count(wait.lastIndex());
      case Ping ping ->
        head(MessageType.PING, ping).number(ping.sentAt()).out.putInt(ping.protocol());
      case PingResponse response ->
        head(MessageType.PING_RESPONSE, response)
            .number(response.sentAt())
            .out
            .putInt(response.protocol());
      case StatusRequest request ->
        head(MessageType.STATUS_REQUEST, request).number(request.number()).bytes(request.request());
      case StatusResponse response ->
        head(MessageType.STATUS_RESPONSE, response)
            .number(response.number())
            .bytes(response.response());
      case GroupDataRequest request ->
        head(MessageType.GROUP_DATA_REQUEST, request).out.putList(request.groups(), this::group);
      case GroupDataResponse response ->
        head(MessageType.GROUP_DATA_RESPONSE, response)
            .out
            .putList(response.groups(), each -> group(each.id()).constant(each.state()));
    }
  }

  MessageEncoder head(MessageType type, Message message) {
    constant(type);
    Fork fork = message.log().fork();
    if (message instanceof ServerMessage) {
      return constant(Place.SERVER);
    } else if (!fork.equals(Fork.NONE)) {
      constant(Place.FORK).group(message.group()).number(fork.number()).id(fork.entry());
    } else if (message.group().equals(GroupId.FIRST)) {
      constant(Place.FIRST_GROUP);
    } else {
      constant(Place.GROUP).group(message.group());
    }
    return count(message.term());
  }

  private void entries(EntryId previous, List<LogEntry> entries) {
    id(previous).out.putList(entries, entry -> {
      count(entry.term()).number(entry.time());
      out.putByte(entry.kind().code()).putSized(entry.payload());
    });
  }

  final void commands(Propose request) {
    out.putByte(request.kind().code()).putList(request.commands(), out::putSized);
  }

  private void acknowledgement(AppendEntriesResponse response) {
    head(MessageType.APPEND_ENTRIES_RESPONSE, response)
        .count(response.session())
        .count(response.round());
    if (response.result() instanceof Refused refused) {
      flag(false).id(refused.previous()).id(refused.hint());
    } else {
      flag(true).count(((Accepted) response.result()).matchIndex());
    }
    FollowerReport report = response.report();
    number(response.diskId()).count(report.lastApplied()).count(report.failedIndex());
    flag(report.appliedBefore()).flag(report.needsSnapshot());
    count(report.promiseNanos()).count(report.electionTimeoutNanos());
    flag(report.silent()).flag(report.diskFull()).flag(report.copies());
    count(report.clockMillis()).digest(report.digest());
  }

  private void chunk(SnapshotChunk chunk) {
    SnapshotMetadata snapshot = chunk.install().snapshot();
    head(MessageType.SNAPSHOT_CHUNK, chunk).count(chunk.install().session());
    id(snapshot.lastIncluded()).bytes(snapshot.configuration().toBytes());
    count(snapshot.configurationIndex()).out.putList(snapshot.leftOut(), this::count);
    count(snapshot.time()).count(chunk.size()).out.putInt(chunk.checksum());
    count(chunk.offset()).bytes(chunk.bytes()).flag(chunk.shared());
  }

  final MessageEncoder changes(ServerHeartbeat heartbeat) {
    head(MessageType.SERVER_HEARTBEAT, heartbeat).number(heartbeat.life());
    out.putList(heartbeat.changes(), each -> group(each.group()).flag(each.runs()));
    count(heartbeat.lastChange()).count(heartbeat.heardChange());
    return count(heartbeat.spreadRequest()).count(heartbeat.clockMillis());
  }

  final MessageEncoder ruling(Ruling ruling) {
    return digest(ruling.digest()).constant(ruling.blame());
  }

  final MessageEncoder digest(StateDigest digest) {
    return count(digest.index()).number(digest.value());
  }

  final MessageEncoder id(EntryId id) {
    return count(id.index()).count(id.term());
  }

  final MessageEncoder group(GroupId group) {
    return count(group.value());
  }

  /** Writes a number that is usually small. With 1 added, -1 for "none" is short too. */
  MessageEncoder count(long value) {
    out.putVarLong(value + 1);
    return this;
  }

  final MessageEncoder number(long value) {
    out.putLong(value);
    return this;
  }

  final MessageEncoder flag(boolean value) {
    out.putBoolean(value);
    return this;
  }

  @SuppressWarnings("EnumOrdinal") // NetworkFormatTest notices another order.
  final MessageEncoder constant(Enum<?> constant) {
    out.putByte(constant.ordinal());
    return this;
  }

  final MessageEncoder bytes(Bytes bytes) {
    out.putSized(bytes);
    return this;
  }
}
