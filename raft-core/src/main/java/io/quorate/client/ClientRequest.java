// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.CommandDecision;
import io.quorate.ReadConsistency;
import io.quorate.message.types.AdminRequest;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.session.SessionCommand;
import io.quorate.wire.Envelope;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A request of a remote client to any server.
 *
 * @param group group that the request is for
 * @param timeoutMillis time for which the server may try to carry out the request
 * @param action task for the server
 * @param fields further facts; see {@link Envelope}
 */
public record ClientRequest(GroupId group, long timeoutMillis, Action action, Fields fields) {
  /** The kinds of requests. */
  public sealed interface Action {}

  /**
   * Open a session for the commands of the client. The answer contains the id of the session as its
   * index.
   *
   * @param mark random number of the client
   */
  public record OpenSession(long mark) implements Action {}

  /**
   * Apply a command once. The client may repeat the request on any server.
   *
   * @param payload the command with its session and number, as its entry contains it
   */
  public record Propose(Bytes payload) implements Action {
    /** Creates the request for this command. */
    public Propose(SessionCommand command) {
      this(command.toBytes());
    }

    /**
     * Returns the command.
     *
     * @throws IllegalArgumentException if the payload contains none
     */
    public SessionCommand command() {
      return SessionCommand.fromBytes(payload);
    }
  }

  /** Answer a question from the state. */
  public record Ask(String query, ReadConsistency consistency, Bytes question) implements Action {}

  /**
   * Tell the status and the health of the server that receives the request; see
   * {@link StatusFormat}.
   */
  public record Status() implements Action {}

  /**
   * Tell the status and the health of several groups of the server that receives the request; see
   * {@link OverviewPage}. The page begins with the group of the request, or with the next one.
   *
   * @param limit largest number of groups in the answer
   */
  public record ListGroups(int limit) implements Action {}

  /** Fetch the answer to {@link ListGroups} from a member that the client cannot reach. */
  public record ListGroupsOf(NodeId member, int limit) implements Action {}

  /** Change the members, or transfer the leadership. */
  public record Administer(AdminRequest.Operation operation) implements Action {}

  /** A request for one server. All others refuse it. */
  public sealed interface OfServer extends Action {
    /** Returns the id of the server that carries out the request. */
    NodeId server();
  }

  /** Take a snapshot. */
  public record TakeSnapshot(NodeId server) implements OfServer {}

  /**
   * Begin a backup. The server takes a snapshot that contains every command that had completed
   * before, and answers with its description.
   */
  public record BeginBackup(NodeId server) implements OfServer {}

  /**
   * Read a part of the snapshot of a backup.
   *
   * @param last last entry that the snapshot contains
   * @param checksum checksum of the snapshot
   * @param offset position of the part in the snapshot
   */
  public record ReadBackup(NodeId server, EntryId last, int checksum, long offset)
      implements OfServer {}

  /**
   * Describe the log on which an operator could force a configuration; see
   * {@link ForcedConfigurationCandidate}.
   */
  public record OfferFork(NodeId server) implements OfServer {}

  /**
   * Force a configuration on this server, after the majority of the cluster is lost.
   *
   * @param last last entry in the offer of the server
   * @param voters servers that become the only members
   * @param running other servers that run
   */
  public record ForceConfiguration(
      NodeId server, EntryId last, List<NodeId> voters, List<NodeId> running) implements OfServer {}

  /** Decide a command for which the cluster waits. Only the leader carries this out. */
  public record DecideCommand(long index, CommandDecision decision) implements Action {}

  /** A request of an operator to a {@link LockDirectory}. */
  public sealed interface OfLocks extends Action {}

  /** Tell a page of {@link HeldLock}s whose names sort after a name, which may be empty. */
  public record ListLocks(boolean ofElections, String after) implements OfLocks {}

  /** Release a handle. The index of the answer is 0 if there was none. */
  public record ReleaseLock(String lock, long fence) implements OfLocks {}

  /** Spread the leaders of all groups over their members. The group of the request is ignored. */
  public record SpreadLeaders(boolean isByPriority) implements Action {
    /** Creates a request that ignores priorities. */
    public SpreadLeaders() {
      this(false);
    }
  }

  /** Tell the applied commands from this index on. Waits for the first one. */
  public record ReadChanges(long from) implements Action {}

  /** Longest time for which a server keeps a request. A client that needs more time repeats it. */
  public static final int MAX_TIMEOUT_MILLIS = 10_000;

  private static final byte PROPOSE = 2;
  private static final Bytes PROPOSE_KIND = Bytes.wrap(new byte[] {PROPOSE});

  private static final int[] KNOWN_FIELDS = {
    IdempotencyKeyField.NUMBER, WatchTimeoutField.NUMBER, IdentityFields.DEMANDED
  };

  private static final String SUBJECT = "the request of a client";

  public ClientRequest {
    if (timeoutMillis < 1 || timeoutMillis > MAX_TIMEOUT_MILLIS) {
      throw new IllegalArgumentException(
          "the timeout is " + timeoutMillis + " ms, must be 1 to " + MAX_TIMEOUT_MILLIS);
    }
  }

  /** Creates a request without fields. */
  public ClientRequest(GroupId group, long timeoutMillis, Action action) {
    this(group, timeoutMillis, action, Fields.NONE);
  }

  /** Returns the request as bytes. */
  public Bytes toBytes() {
    return write(Envelope.begin(fields, 128));
  }

  /** Returns the content of the request's {@link Envelope}. */
  public Bytes content() {
    return write(new WireWriter());
  }

  /** Returns the content in a form that is written without a copy of the command or question. */
  public Content parts() {
    if (action instanceof Propose propose) {
      return new Content(this, PROPOSE_KIND, propose.payload);
    }
    return action instanceof Ask ask
        ? new Content(this, writeUntilQuestion(ask, new WireWriter(64)).toBytes(), ask.question)
        : new Content(this, writeAction(new WireWriter()), Bytes.EMPTY);
  }

  /** The content of a request: its group and timeout, and then the two parts of its action. */
  public static final class Content {
    private final ClientRequest request;
    private final Bytes head;
    private final Bytes rest;

    private Content(ClientRequest request, Bytes head, Bytes rest) {
      this.request = request;
      this.head = head;
      this.rest = rest;
    }

    public long size() {
      return (long) Long.BYTES + Integer.BYTES + head.size() + rest.size();
    }

    public void writeTo(ByteBuffer target) {
      head.writeTo(target.putLong(request.group.value()).putInt((int) request.timeoutMillis));
      rest.writeTo(target);
    }
  }

  private static WireWriter writeUntilQuestion(Ask ask, WireWriter out) {
    return out.putByte(3).putText(ask.query).putLong(code(ask.consistency));
  }

  private Bytes write(WireWriter out) {
    return writeAction(out.putLong(group.value()).putInt((int) timeoutMillis));
  }

  private Bytes writeAction(WireWriter out) {
    if (action instanceof OpenSession open) {
      out.putByte(1).putLong(open.mark);
    } else if (action instanceof Propose propose) {
      out.putByte(PROPOSE).putRest(propose.payload);
    } else if (action instanceof Ask ask) {
      writeUntilQuestion(ask, out).putRest(ask.question);
    } else if (action instanceof Status) {
      out.putByte(4);
    } else if (action instanceof Administer administer) {
      out.putByte(5).putRest(administer.operation.toBytes());
    } else if (action instanceof TakeSnapshot snapshot) {
      out.putByte(6).putNode(snapshot.server);
    } else if (action instanceof SpreadLeaders spread) {
      out.putByte(spread.isByPriority ? 24 : 7);
    } else if (action instanceof BeginBackup backup) {
      out.putByte(8).putNode(backup.server);
    } else if (action instanceof ReadBackup read) {
      out.putByte(9).putNode(read.server).putEntryId(read.last);
      out.putInt(read.checksum).putLong(read.offset);
    } else if (action instanceof ReadChanges changes) {
      out.putByte(10).putLong(changes.from);
    } else if (action instanceof OfferFork offer) {
      out.putByte(11).putNode(offer.server);
    } else if (action instanceof ForceConfiguration force) {
      out.putByte(12).putNode(force.server).putEntryId(force.last);
      out.putList(force.voters, out::putNode).putList(force.running, out::putNode);
    } else if (action instanceof DecideCommand decide) {
      out.putByte(13).putLong(decide.index).putBoolean(decide.decision == CommandDecision.FAILED);
    } else if (action instanceof ListGroups list) {
      out.putByte(14).putInt(list.limit);
    } else if (action instanceof ListGroupsOf list) {
      out.putByte(15).putNode(list.member).putInt(list.limit);
    } else if (action instanceof ListLocks list) {
      out.putByte(20).putBoolean(list.ofElections).putText(list.after);
    } else if (action instanceof ReleaseLock release) {
      out.putByte(21).putText(release.lock).putLong(release.fence);
    } else {
      throw new IllegalStateException("unhandled action: " + action);
    }
    return out.toBytes();
  }

  /** Returns the index that a read must see, or a negative number for the other consistencies. */
  private static long code(ReadConsistency consistency) {
    if (consistency instanceof ReadConsistency.AtLeast atLeast) {
      return Math.max(0, atLeast.index());
    }
    return consistency instanceof ReadConsistency.Local
        ? 0
        : consistency instanceof ReadConsistency.Lease ? -2 : -1;
  }

  private static ReadConsistency consistency(long code) {
    return code == -1
        ? ReadConsistency.LINEARIZABLE
        : code < 0
            ? ReadConsistency.LEASE
            : code == 0 ? ReadConsistency.LOCAL : ReadConsistency.atLeast(code);
  }

  /**
   * Returns the request that {@link #toBytes} wrote.
   *
   * @throws IllegalArgumentException if these bytes contain no request, or one of a later release
   */
  public static ClientRequest fromBytes(Bytes bytes) {
    Envelope envelope = Envelope.open(bytes, SUBJECT, KNOWN_FIELDS);
    WireReader in = new WireReader(envelope.content(), SUBJECT);
    return new ClientRequest(
        new GroupId(in.getLong()), in.getInt(), readAction(in), envelope.fields());
  }

  /**
   * Returns whether these bytes are a command or a query, without decoding them.
   *
   * @throws IllegalArgumentException if the envelope is damaged, or if it needs a later release
   */
  public static boolean isCommandOrQuery(Bytes bytes) {
    // The kind follows the group and the timeout, so it is the last byte of this number.
    int start = Envelope.contentStart(bytes, SUBJECT, KNOWN_FIELDS) + Integer.BYTES + 1;
    byte kind = bytes.size() < start + Long.BYTES ? 0 : (byte) bytes.getLong(start);
    return kind == PROPOSE || kind == 3;
  }

  private static Propose readCommand(Bytes payload) {
    // Reading an invalid command throws an exception that says what is wrong with it.
    return SessionCommand.isValid(payload)
        ? new Propose(payload)
        : new Propose(SessionCommand.fromBytes(payload));
  }

  private static Action readAction(WireReader in) {
    int kind = in.getByte();
    return switch (kind) {
      case 1 -> new OpenSession(in.getLong());
      case PROPOSE -> readCommand(in.getRest());
      case 3 -> new Ask(in.getText(), consistency(in.getLong()), in.getRest());
      case 4 -> new Status();
      case 5 -> new Administer(AdminRequest.Operation.fromBytes(in.getRest()));
      case 6 -> new TakeSnapshot(in.getNode());
      case 7, 24 -> new SpreadLeaders(kind == 24);
      case 8 -> new BeginBackup(in.getNode());
      case 9 -> new ReadBackup(in.getNode(), in.getEntryId(), in.getInt(), in.getLong());
      case 10 -> new ReadChanges(in.getLong());
      case 11 -> new OfferFork(in.getNode());
      case 12 ->
        new ForceConfiguration(
            in.getNode(), in.getEntryId(), in.getList(in::getNode), in.getList(in::getNode));
      case 13 ->
        new DecideCommand(
            in.getLong(), in.getBoolean() ? CommandDecision.FAILED : CommandDecision.APPLIED);
      case 14 -> new ListGroups(in.getInt());
      case 15 -> new ListGroupsOf(in.getNode(), in.getInt());
      case 20 -> new ListLocks(in.getBoolean(), in.getText());
      case 21 -> new ReleaseLock(in.getText(), in.getLong());
      default ->
        throw new IllegalArgumentException(
            "the kind " + kind + " of request is unknown: upgrade the servers first");
    };
  }
}
