// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.AppendEntriesResponse.Result;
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
import io.quorate.message.types.MessageEncoder.Place;
import io.quorate.message.types.ServerHeartbeat.Change;
import io.quorate.message.types.ServerMessage.GroupDataRequest;
import io.quorate.message.types.ServerMessage.GroupDataResponse;
import io.quorate.message.types.ServerMessage.Ping;
import io.quorate.message.types.ServerMessage.PingResponse;
import io.quorate.message.types.ServerMessage.StatusRequest;
import io.quorate.message.types.ServerMessage.StatusResponse;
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
import io.quorate.wire.WireReader;
import java.util.List;

/**
 * Reads what {@link MessageEncoder} has written, or throws an {@link IllegalArgumentException}. The
 * core relies on the checks of this class, because it stops the server if it cannot handle a
 * message.
 */
public class MessageDecoder {
  static final String SUBJECT = "the message";

  private static final MessageType[] TYPES = MessageType.values();
  private static final Place[] PLACES = Place.values();
  private static final ProposeResponse.Result[] RESULTS = ProposeResponse.Result.values();

  final WireReader in;
  final NodeId from;
  final NodeId to;
  LogId log = LogId.OF_SERVER;
  long term;

  /** Index of the entry that was read last. */
  private long index;

  MessageDecoder(WireReader in, NodeId from, NodeId to) {
    this.in = in;
    this.from = from;
    this.to = to;
  }

  /** Returns the message in the bytes of {@link MessageEncoder#encode}. */
  public static Message decode(Bytes bytes) {
    WireReader in = new WireReader(bytes, SUBJECT);
    int format = in.getByte();
    if (format != MessageEncoder.FORMAT) {
      throw new IllegalArgumentException("the message has the unknown format " + format
          + ": it is damaged, or MessageCodec has not written it");
    }
    NodeId from = in.getNode();
    NodeId to = in.getNode();
    return read(in.getRest(), from, to);
  }

  /** Returns the message in the bytes of {@link MessageEncoder#write}. */
  public static Message read(Bytes bytes, NodeId from, NodeId to) {
    MessageDecoder decoder = new MessageDecoder(new WireReader(bytes, SUBJECT), from, to);
    Message message = decoder.content(decoder.head());
    decoder.in.end();
    return message;
  }

  private MessageType head() {
    MessageType type = constant(TYPES);
    Place place = constant(PLACES);
    if (place != Place.SERVER) {
      log = place == Place.FIRST_GROUP
          ? LogId.FIRST
          : new LogId(group(), place == Place.FORK ? new Fork(in.getLong(), id()) : Fork.NONE);
      term = count();
    }
    return type;
  }

  final Message content(MessageType type) {
    return switch (type) {
      case PRE_VOTE -> new PreVote(log, from, to, term, id());
      case PRE_VOTE_RESPONSE ->
        new PreVoteResponse(log, from, to, term, in.getBoolean(), in.getLong(), count(), count());
      case REQUEST_VOTE -> new RequestVote(log, from, to, term, id(), in.getBoolean());
      case REQUEST_VOTE_RESPONSE ->
        new RequestVoteResponse(log, from, to, term, in.getBoolean(), in.getLong(), count());
      case APPEND_ENTRIES ->
        new AppendEntries(
            log, from, to, term, count(), previous(), entries(), count(), count(), in.getBoolean());
      case APPEND_ENTRIES_RESPONSE -> acknowledgement();
      case INSTALL_SNAPSHOT_RESPONSE ->
        new InstallSnapshotResponse(log, from, to, term, count(), count(), in.getLong());
      case SNAPSHOT_CHUNK -> chunk();
      case SNAPSHOT_CHUNK_RESPONSE ->
        new SnapshotChunkResponse(log, from, to, term, count(), id(), in.getInt(), atLeast(-1));
      case TIMEOUT_NOW -> new TimeoutNow(log, from, to, term);
      case READ_INDEX -> new ReadIndex(log, from, to, term, atLeast(1), in.getLong());
      case READ_INDEX_RESPONSE -> new ReadIndexResponse(log, from, to, term, count(), atLeast(-1));
      case COPY_ENTRIES -> new CopyEntries(log, from, to, term, id());
      case COPIED_ENTRIES -> new CopiedEntries(log, from, to, term, previous(), entries());
      case PROPOSE -> commands(count(), in.getBoolean());
      case PROPOSE_RESPONSE -> new ProposeResponse(log, from, to, term, count(), constant(RESULTS));
      case SEED_REPORT ->
        new SeedReport(log, from, to, in.getLong(), configuration(), in.getBoolean());
      case ADMIN_REQUEST ->
        new AdminRequest(
            log,
            from,
            to,
            term,
            in.getLong(),
            in.getBoolean(),
            AdminFormat.readOperation(in.getRest()));
      case ADMIN_RESPONSE ->
        new AdminResponse(log, from, to, term, in.getLong(), AdminFormat.readOutcome(in.getRest()));
      case SERVER_HEARTBEAT ->
        new ServerHeartbeat(
            from,
            to,
            in.getLong(),
            changes(),
            count(),
            count(),
            anyCount(),
            count(),
            in.getBoolean());
      case CALL -> new Call(log, from, to, term);
      case WAKE_UP -> new WakeUp(log, from, to, term, in.getLong());
      case REMOVED -> new Removed(log, from, to, term, in.getLong(), count());
      case REPLACED -> new Replaced(log, from, to, term);
      case OVERLOADED -> new Overloaded(log, from, to, term, in.getText());
      case DIGEST_REPORT ->
        new DigestReport(log, from, to, term, ruling(), digest(), in.getBoolean());
      case DIGEST_VERDICT ->
        new DigestVerdict(log, from, to, term, ruling(), count(), in.getBoolean(), in.getBoolean());
      case BACKLOG_REQUEST -> new BacklogRequest(log, from, to, term);
      case BACKLOG_RESPONSE ->
        new BacklogResponse(
            log, from, to, term, new BacklogResponse.Backlogs(in.getLong(), in.getLong()));
      case COMMIT_DELAY -> new CommitDelay(log, from, to, term, count());
      case WAIT ->
        new Wait(log, from, to, term, constant(Wait.Signal.values()), in.getLong(), count());
      case PING -> new Ping(from, to, in.getLong(), in.getInt());
      case PING_RESPONSE -> new PingResponse(from, to, in.getLong(), in.getInt());
      case STATUS_REQUEST -> new StatusRequest(from, to, in.getLong(), in.getSized());
      case STATUS_RESPONSE -> new StatusResponse(from, to, in.getLong(), in.getSized());
      case GROUP_DATA_REQUEST -> new GroupDataRequest(from, to, in.getList(this::group));
      case GROUP_DATA_RESPONSE -> new GroupDataResponse(from, to, groupStates());
    };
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
      LogEntry entry = new LogEntry(index, count(), within(0, in.getLong()), kind(), in.getSized());
      // The core reads these payloads as soon as the entries are in its log.
      if (entry.kind() == EntryKind.CONFIGURATION) {
        ClusterConfiguration.fromBytes(entry.payload());
      } else if (CommandOutcome.isIn(entry)) {
        CommandOutcome.of(entry);
      }
      return entry;
    });
  }

  final Propose commands(long request, boolean chained) {
    return new Propose(log, from, to, term, request, chained, kind(), in.getList(in::getSized));
  }

  private Message acknowledgement() {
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
        digest());
    return new AppendEntriesResponse(log, from, to, term, session, round, result, diskId, report);
  }

  private Message chunk() {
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

  final List<Change> changes() {
    return in.getList(() -> new Change(group(), in.getBoolean()));
  }

  final List<GroupDataResponse.Group> groupStates() {
    GroupDataResponse.State[] states = GroupDataResponse.State.values();
    return in.getList(() -> new GroupDataResponse.Group(group(), constant(states)));
  }

  private ClusterConfiguration configuration() {
    return ClusterConfiguration.fromBytes(in.getSized());
  }

  private Ruling ruling() {
    return new Ruling(digest(), constant(Ruling.Blame.values()));
  }

  private StateDigest digest() {
    return new StateDigest(count(), in.getLong());
  }

  private EntryKind kind() {
    return EntryKind.ofCode(in.getByte());
  }

  private EntryId id() {
    return new EntryId(count(), count());
  }

  private GroupId group() {
    return new GroupId(anyCount());
  }

  private <E extends Enum<E>> E constant(E[] constants) {
    int code = in.getByte();
    if (code >= constants.length) {
      throw new IllegalArgumentException("the message contains the unknown "
          + constants[0].getDeclaringClass().getSimpleName() + " " + code);
    }
    return constants[code];
  }

  long anyCount() {
    return in.getVarLong() - 1;
  }

  final long count() {
    return atLeast(0);
  }

  private long atLeast(long least) {
    return within(least, anyCount());
  }

  static long within(long least, long value) {
    if (value < least || value > Message.MAX_COUNT) {
      throw new IllegalArgumentException("the message contains the term, index or count " + value
          + ", which must be " + least + " to " + Message.MAX_COUNT);
    }
    return value;
  }
}
