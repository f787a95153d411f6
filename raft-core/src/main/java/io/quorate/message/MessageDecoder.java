// SPDX-License-Identifier: Apache-2.0
package io.quorate.message;

import io.quorate.message.AppendEntriesResponse.Accepted;
import io.quorate.message.AppendEntriesResponse.Refused;
import io.quorate.message.AppendEntriesResponse.Result;
import io.quorate.message.ServerHeartbeat.Change;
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
import io.quorate.model.internal.CommandOutcome;
import io.quorate.wire.Envelope;
import io.quorate.wire.WireReader;
import java.util.List;

/**
 * Reads what {@link MessageEncoder} has written. The core relies on the checks of this class,
 * because it stops the server if it cannot handle a message.
 */
final class MessageDecoder {
  private static final String SUBJECT = "the message";

  private final WireReader in;
  private final LogId log;
  private final NodeId from;
  private final NodeId to;
  private final long term;

  /** Index of the entry that was read last. */
  private long index;

  private MessageDecoder(WireReader in) {
    this.in = in;
    this.log = new LogId(new GroupId(in.getLong()), new Fork(in.getLong(), id()));
    this.from = in.getNode();
    this.to = in.getNode();
    this.term = count();
  }

  static Message decode(Bytes bytes) {
    WireReader in = new WireReader(Envelope.open(bytes, SUBJECT).content(), SUBJECT);
    int format = in.getByte();
    if (format != MessageEncoder.FORMAT) {
      throw new IllegalArgumentException("the message has the format " + format
          + ", but this release reads only " + MessageEncoder.FORMAT
          + ": it is damaged, or MessageCodec has not written it");
    }
    Message message = new MessageDecoder(in).content();
    in.end();
    return message;
  }

  private Message content() {
    return switch (MessageType.ofCode(in.getByte())) {
      case PRE_VOTE -> new PreVote(log, from, to, term, id());
      case PRE_VOTE_RESPONSE ->
        new PreVoteResponse(log, from, to, term, in.getBoolean(), in.getLong(), count(), count());
      case REQUEST_VOTE -> new RequestVote(log, from, to, term, id(), in.getBoolean());
      case REQUEST_VOTE_RESPONSE ->
        new RequestVoteResponse(log, from, to, term, in.getBoolean(), in.getLong(), count());
      case APPEND_ENTRIES -> appendEntries();
      case APPEND_ENTRIES_RESPONSE -> appendEntriesResponse();
      case INSTALL_SNAPSHOT_RESPONSE ->
        new InstallSnapshotResponse(log, from, to, term, count(), count(), in.getLong());
      case SNAPSHOT_CHUNK -> snapshotChunk();
      case SNAPSHOT_CHUNK_RESPONSE ->
        new SnapshotChunkResponse(log, from, to, term, count(), id(), in.getInt(), countOrNone());
      case TIMEOUT_NOW -> new TimeoutNow(log, from, to, term);
      case READ_INDEX -> new ReadIndex(log, from, to, term, count());
      case READ_INDEX_RESPONSE ->
        new ReadIndexResponse(log, from, to, term, count(), countOrNone());
      case COPY_ENTRIES -> new CopyEntries(log, from, to, term, id());
      case COPIED_ENTRIES -> new CopiedEntries(log, from, to, term, previous(), entries());
      case PROPOSE -> new Propose(log, from, to, term, count(), kind(), in.getList(in::getSized));
      case PROPOSE_RESPONSE ->
        new ProposeResponse(
            log, from, to, term, count(), ProposeResponse.Result.valueOf(in.getText()));
      case SEED_REPORT ->
        new SeedReport(log, from, to, in.getLong(), configuration(), in.getBoolean());
      case ADMIN_REQUEST ->
        new AdminRequest(
            log, from, to, term, in.getLong(), AdminFormat.readOperation(in.getRest()));
      case ADMIN_RESPONSE ->
        new AdminResponse(log, from, to, term, in.getLong(), AdminFormat.readOutcome(in.getRest()));
      case SERVER_HEARTBEAT -> serverHeartbeat();
      case EXTENSION -> new ExtensionMessage(log, from, to, term, in.getInt(), in.getSized());
    };
  }

  private Message appendEntries() {
    return new AppendEntries(
        log, from, to, term, count(), previous(), entries(), count(), count(), in.getBoolean());
  }

  /** Reads the entry that the following entries continue. */
  private EntryId previous() {
    EntryId previous = id();
    index = previous.index();
    return previous;
  }

  private List<LogEntry> entries() {
    return in.getList(() -> {
      index++;
      LogEntry entry = new LogEntry(index, count(), count(), kind(), in.getSized());
      // The core reads these payloads as soon as the entries are in its log.
      if (entry.kind() == EntryKind.CONFIGURATION) {
        ClusterConfiguration.fromBytes(entry.payload());
      } else if (entry.kind() == EntryKind.OUTCOME) {
        CommandOutcome.fromBytes(entry.payload());
      }
      return entry;
    });
  }

  private Message appendEntriesResponse() {
    long session = count();
    long round = count();
    Result result = in.getBoolean() ? new Accepted(count()) : new Refused(id(), id());
    long diskId = in.getLong();
    FollowerReport report = new FollowerReport(
        count(),
        count(),
        in.getBoolean(),
        in.getBoolean(),
        count(),
        count(),
        in.getBoolean(),
        in.getBoolean(),
        in.getBoolean(),
        count(),
        new StateDigest(count(), in.getLong()));
    return new AppendEntriesResponse(log, from, to, term, session, round, result, diskId, report);
  }

  private Message snapshotChunk() {
    long session = count();
    SnapshotMetadata snapshot =
        new SnapshotMetadata(id(), configuration(), count(), in.getList(this::count), count());
    if (snapshot.lastIncluded().term() > term) {
      throw new IllegalArgumentException("a leader of term " + term
          + " has a snapshot of a later term: " + snapshot.lastIncluded());
    }
    InstallSnapshot install = new InstallSnapshot(log, from, to, term, session, snapshot);
    return new SnapshotChunk(
        install, count(), in.getInt(), count(), in.getSized(), in.getBoolean());
  }

  private Message serverHeartbeat() {
    long life = in.getLong();
    List<Change> changes = in.getList(() -> new Change(new GroupId(in.getLong()), in.getBoolean()));
    return new ServerHeartbeat(from, to, life, changes, count(), count(), in.getLong(), count());
  }

  private ClusterConfiguration configuration() {
    return ClusterConfiguration.fromBytes(in.getSized());
  }

  private EntryKind kind() {
    return EntryKind.ofCode(in.getByte());
  }

  private EntryId id() {
    return new EntryId(count(), count());
  }

  private long count() {
    return atLeast(0);
  }

  private long countOrNone() {
    return atLeast(-1);
  }

  private long atLeast(long least) {
    long value = in.getLong();
    if (value < least || value > Message.MAX_COUNT) {
      throw new IllegalArgumentException("the message contains the term, index or count " + value
          + ", which must be " + least + " to " + Message.MAX_COUNT);
    }
    return value;
  }
}
