// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.message.types.AdminResponse.Declined;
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
import io.quorate.message.types.ServerMessage.GroupDataResponse.State;
import io.quorate.message.types.ServerMessage.Ping;
import io.quorate.message.types.ServerMessage.PingResponse;
import io.quorate.message.types.ServerMessage.StatusRequest;
import io.quorate.message.types.ServerMessage.StatusResponse;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Translates messages for members of preview 10, which has version 5 of the protocol. That version
 * has fewer types: it folds marks into numbers, gives some values a second meaning, and wraps the
 * other messages in an {@link Extension}.
 *
 * <p>Netty learns a member's version in its handshake. Other transports have none, so each server
 * has one instance of this class in front of its transport. That marks the messages to a member as
 * {@link Old} while the member's own messages are, and {@link MessageCodec} then writes the old
 * form.
 *
 * <p>The next release deletes this class, with its uses and what only they need:
 *
 * <ul>
 *   <li>Netty's package {@code preview10}, {@code preview10.proto}, the frame types
 *       {@code OLD_MESSAGE} and {@code OLD_MESSAGES}, {@code Frame.MAX_MESSAGE_HEADER_BYTES} and
 *       {@code Connection.version};
 *   <li>{@code Preview10Texts}, {@code AdminRequest.FinishUpgrade} and {@code WakeUp.diskId};
 *   <li>the tests whose names begin with "Preview10", {@code messages-1.txt}, and the simulation's
 *       {@code OLD_FORMS}.
 * </ul>
 */
public final class Preview10 {
  private static final int OLD_FORMAT = 1;
  private static final int EXTENSION = 21;

  /** Bit of version 5 in a ping. Preview 10 also refuses a server that lacks one of the others. */
  private static final long VERSION_5 = 0x2_0000;

  /** Bit of version 6, which preview 10 ignores. */
  private static final long VERSION_6 = 0x8_0000;

  private static final long OLDER_FEATURES = 0x1_1C7F;

  /** The lowest bits in the number of a {@link Propose} that is chained. */
  private static final long CHAINED = 0xFF;

  // The kinds of extensions.
  private static final int PING = 1;
  private static final int PING_RESPONSE = 2;
  private static final int DIGEST_REPORT = 3;
  private static final int DIGEST_VERDICT = 4;
  private static final int BACKLOG_REQUEST = 5;
  private static final int BACKLOG_RESPONSE = 6;
  private static final int COMMIT_DELAY = 7;
  private static final int STATUS_REQUEST = 12;
  private static final int STATUS_RESPONSE = 13;
  private static final int GROUP_DATA_REQUEST = 20;
  private static final int GROUP_DATA_RESPONSE = 21;
  private static final int REPLACED = 23;
  private static final int READ_INDEX = 24;

  /** The kind of each {@link Wait.Signal}. */
  private static final List<Integer> SIGNALS = List.of(14, 15, 16, 17, 18, 19, 22);

  /** The kinds whose content has the components of today's message, in the same order. */
  private static final Map<Class<?>, Integer> TODAYS_LAYOUTS = Map.of(
      DigestReport.class,
      DIGEST_REPORT,
      DigestVerdict.class,
      DIGEST_VERDICT,
      BacklogRequest.class,
      BACKLOG_REQUEST,
      BacklogResponse.class,
      BACKLOG_RESPONSE,
      CommitDelay.class,
      COMMIT_DELAY,
      StatusRequest.class,
      STATUS_REQUEST,
      StatusResponse.class,
      STATUS_RESPONSE,
      GroupDataResponse.class,
      GROUP_DATA_RESPONSE);

  private final Set<NodeId> oldMembers = ConcurrentHashMap.newKeySet();

  /** Members from which no ping and no answer has come since the last ping to them. */
  private final Set<NodeId> silent = ConcurrentHashMap.newKeySet();

  /** A message that has arrived in the old form, or must leave in it. */
  public record Old(Message message) implements Message {
    @Override
    public LogId log() {
      return message.log();
    }

    @Override
    public NodeId from() {
      return message.from();
    }

    @Override
    public NodeId to() {
      return message.to();
    }

    @Override
    public long term() {
      return message.term();
    }

    @Override
    public long weight() {
      return message.weight();
    }
  }

  /** Notes the form of a message that has arrived. Any thread may call this method. */
  public void onArrival(Message arrived) {
    Message message = unwrap(arrived);
    int protocol = message instanceof Ping ping
        ? ping.protocol()
        : message instanceof PingResponse response ? response.protocol() : 0;
    if (protocol != 0) {
      silent.remove(message.from());
    }
    if (protocol >= Ping.PROTOCOL) {
      oldMembers.remove(message.from());
    } else if (arrived instanceof Old) {
      oldMembers.add(message.from());
    }
  }

  /**
   * Returns messages in the forms that their receivers read. An empty server of preview 10 never
   * speaks first, so a silent member gets each ping in both forms. Any thread may call this method.
   */
  public List<Message> forTransport(List<Message> messages) {
    if (oldMembers.isEmpty() && (messages.isEmpty() || !(messages.getFirst() instanceof Ping))) {
      return messages; // A ping is sent alone.
    }
    List<Message> marked = new ArrayList<>();
    for (Message message : messages) {
      boolean isOld = oldMembers.contains(message.to());
      marked.add(isOld ? new Old(message) : message);
      if (message instanceof Ping && !silent.add(message.to())) {
        marked.add(isOld ? message : new Old(message));
      }
    }
    return marked;
  }

  /** Returns a message without the mark {@link Old}. */
  public static Message unwrap(Message message) {
    return message instanceof Old old ? old.message : message;
  }

  /** The content of a message for which preview 10 has no type. */
  public record Extension(int kind, Bytes content) {
    /** Returns the extension for a {@linkplain #fold folded} message, or null if it needs none. */
    public static @Nullable Extension of(Message message) {
      if (message instanceof AppendEntries || message instanceof AppendEntriesResponse) {
        return null; // They are most messages, and need no buffer.
      }
      OldEncoder old = new OldEncoder(new WireWriter(32));
      int kind = old.extension(message);
      return kind == 0 ? null : new Extension(kind, Fields.NONE.writeTo(old.out).toBytes());
    }

    /** Returns the message, or throws an {@link IllegalArgumentException}. */
    public Message toMessage(LogId log, NodeId from, NodeId to, long term) {
      WireReader in = new WireReader(content, MessageDecoder.SUBJECT);
      Message message = new OldDecoder(in, log, from, to, term).extension(kind);
      Fields.read(in).requireKnown(MessageDecoder.SUBJECT);
      in.end();
      return message;
    }
  }

  /** Returns a message with the values that mean the same to preview 10, and without marks. */
  public static Message fold(Message message) {
    Message m = unwrap(message);
    LogId log = m.log();
    if (m instanceof Call) {
      return new ReadIndex(log, m.from(), m.to(), m.term(), 0, 0);
    } else if (m instanceof WakeUp request) {
      return new PreVoteResponse(log, m.from(), m.to(), m.term(), false, request.diskId(), 0);
    } else if (m instanceof Removed news) {
      return new PreVoteResponse(
          log, m.from(), m.to(), m.term(), false, news.diskId(), news.removedAt());
    } else if (m instanceof Overloaded news) {
      return new AdminResponse(log, m.from(), m.to(), m.term(), 0, new Declined(news.reason()));
    } else if (m instanceof Propose request) {
      return numbered(
          request, request.request() << Byte.SIZE | (request.chained() ? CHAINED : 0), false);
    } else if (m instanceof ProposeResponse response) {
      return numbered(response, response.request() << Byte.SIZE);
    } else if (m instanceof AdminRequest request && request.insists()) {
      return numbered(
          request, request.request() < 0 ? request.request() : -request.request(), false);
    } else if (m instanceof ServerHeartbeat heartbeat && heartbeat.byPriority()) {
      return numbered(heartbeat, heartbeat.spreadRequest() | Long.MIN_VALUE, false);
    }
    return m;
  }

  /**
   * Returns the meaning of a message of preview 10. Its wake-up and its news of a removal remain
   * refused pre-votes, from which they do not differ, and which have the same effect.
   */
  public static Message unfold(Message m) {
    if (m instanceof ReadIndex request && request.request() == 0) {
      return new Call(m.log(), m.from(), m.to(), m.term());
    } else if (m instanceof Propose request) {
      return numbered(
          request, request.request() >> Byte.SIZE, (request.request() & CHAINED) == CHAINED);
    } else if (m instanceof ProposeResponse response) {
      return numbered(response, response.request() >> Byte.SIZE);
    } else if (m instanceof AdminRequest request && request.request() < 0) {
      return numbered(request, request.request(), true); // The answer must repeat the sign.
    } else if (m instanceof AdminResponse response) {
      return response.request() == 0 && response.outcome() instanceof Declined notice
          ? new Overloaded(m.log(), m.from(), m.to(), m.term(), notice.reason())
          : new AdminResponse(
              m.log(),
              m.from(),
              m.to(),
              m.term(),
              Math.abs(response.request()),
              response.outcome());
    } else if (m instanceof ServerHeartbeat heartbeat && heartbeat.spreadRequest() < 0) {
      return numbered(heartbeat, heartbeat.spreadRequest() & Long.MAX_VALUE, true);
    }
    return m;
  }

  private static Message numbered(Propose m, long request, boolean chained) {
    return new Propose(
        m.log(), m.from(), m.to(), m.term(), request, chained, m.kind(), m.commands());
  }

  private static Message numbered(ProposeResponse m, long request) {
    return new ProposeResponse(m.log(), m.from(), m.to(), m.term(), request, m.result());
  }

  private static Message numbered(AdminRequest m, long request, boolean insists) {
    return new AdminRequest(m.log(), m.from(), m.to(), m.term(), request, insists, m.operation());
  }

  private static Message numbered(ServerHeartbeat m, long request, boolean byPriority) {
    return new ServerHeartbeat(
        m.from(),
        m.to(),
        m.life(),
        m.changes(),
        m.lastChange(),
        m.heardChange(),
        request,
        m.clockMillis(),
        byPriority);
  }

  /** Returns the bytes that preview 10 would write. */
  public static Bytes encode(Message message) {
    WireWriter out = MessageEncoder.writerFor(unwrap(message));
    new OldEncoder(out).put(fold(message));
    return out.toBytes();
  }

  /** Returns the message in the bytes of either release, as an {@link Old} if they are old. */
  public static Message decode(Bytes bytes) {
    WireReader in = new WireReader(bytes, MessageDecoder.SUBJECT);
    if (in.getByte() != OLD_FORMAT) {
      return MessageDecoder.decode(bytes);
    }
    LogId log = new LogId(
        new GroupId(in.getLong()), new Fork(in.getLong(), new EntryId(count(in), count(in))));
    Message message = new OldDecoder(in, log, in.getNode(), in.getNode(), count(in)).get();
    in.end();
    return new Old(unfold(message));
  }

  private static long count(WireReader in) {
    return MessageDecoder.within(0, in.getLong());
  }

  /** Writes each count in 8 bytes, and the messages whose components have changed. */
  @SuppressWarnings("EnumOrdinal")
  private static final class OldEncoder extends MessageEncoder {
    private boolean isInExtension;

    OldEncoder(WireWriter out) {
      super(out);
    }

    @Override
    MessageEncoder count(long value) {
      return number(value);
    }

    @Override
    MessageEncoder head(MessageType type, Message message) {
      return isInExtension ? this : head(type.ordinal() + 1, message);
    }

    private MessageEncoder head(int type, Message message) {
      Fork fork = message.log().fork();
      out.putByte(OLD_FORMAT).putLong(message.group().value());
      out.putLong(fork.number()).putEntryId(fork.entry());
      out.putNode(message.from()).putNode(message.to()).putLong(message.term()).putByte(type);
      return this;
    }

    @Override
    void put(Message m) {
      Extension extension = Extension.of(m);
      if (extension != null) {
        head(EXTENSION, m).out.putInt(extension.kind).putSized(extension.content);
      } else if (m instanceof PreVoteResponse response) {
        head(MessageType.PRE_VOTE_RESPONSE, m)
            .flag(response.granted())
            .number(response.diskId())
            .count(response.removedAt());
      } else if (m instanceof ReadIndex request) {
        head(MessageType.READ_INDEX, m).count(request.request());
      } else if (m instanceof Propose request) {
        head(MessageType.PROPOSE, m).count(request.request()).commands(request);
      } else if (m instanceof ProposeResponse response) {
        head(MessageType.PROPOSE_RESPONSE, m)
            .count(response.request())
            .out
            .putText(response.result().name());
      } else if (m instanceof AdminRequest request) {
        head(MessageType.ADMIN_REQUEST, m)
            .number(request.request())
            .out
            .putRest(request.operation().toBytes());
      } else if (m instanceof ServerHeartbeat heartbeat) {
        changes(heartbeat);
      } else {
        super.put(m);
      }
    }

    /** Writes the content of an extension, and returns its kind, or 0 if the message needs none. */
    int extension(Message m) {
      isInExtension = true;
      if (m instanceof Ping ping) {
        return numbers(PING, ping.sentAt(), features(ping.protocol()));
      } else if (m instanceof PingResponse response) {
        return numbers(PING_RESPONSE, response.sentAt(), features(response.protocol()));
      } else if (m instanceof Wait wait) {
        return numbers(SIGNALS.get(wait.signal().ordinal()), wait.askedAt(), wait.lastIndex());
      } else if (m instanceof Replaced) {
        return numbers(REPLACED, 0, 0);
      } else if (m instanceof GroupDataRequest request) {
        out.putList(request.groups(), each -> group(each).constant(State.WAITING));
        return GROUP_DATA_REQUEST;
      }
      int kind = kindWithTodaysLayout(m);
      if (kind != 0) {
        super.put(m);
      }
      return kind;
    }

    private static int kindWithTodaysLayout(Message m) {
      return m instanceof ReadIndex request && request.diskId() != 0
          ? READ_INDEX
          : TODAYS_LAYOUTS.getOrDefault(m.getClass(), 0);
    }

    private int numbers(int kind, long first, long second) {
      number(first).number(second);
      return kind;
    }

    private static long features(int protocol) {
      return OLDER_FEATURES | (protocol >= 5 ? VERSION_5 : 0) | (protocol >= 6 ? VERSION_6 : 0);
    }
  }

  /** Reads what {@link OldEncoder} has written. */
  @SuppressWarnings("EnumOrdinal")
  private static final class OldDecoder extends MessageDecoder {
    OldDecoder(WireReader in, LogId log, NodeId from, NodeId to, long term) {
      super(in, from, to);
      this.log = log;
      this.term = term;
    }

    @Override
    long anyCount() {
      return in.getLong();
    }

    Message get() {
      int code = in.getByte();
      if (code == EXTENSION) {
        return new Extension(in.getInt(), in.getSized()).toMessage(log, from, to, term);
      } else if (code < 1 || code > EXTENSION) {
        throw new IllegalArgumentException("the type " + code + " of message is unknown");
      }
      MessageType type = MessageType.values()[code - 1];
      return switch (type) {
        case PRE_VOTE_RESPONSE ->
          new PreVoteResponse(log, from, to, term, in.getBoolean(), in.getLong(), count());
        case READ_INDEX -> new ReadIndex(log, from, to, term, count(), 0);
        case PROPOSE -> commands(count(), false);
        case PROPOSE_RESPONSE ->
          new ProposeResponse(
              log, from, to, term, count(), ProposeResponse.Result.valueOf(in.getText()));
        case ADMIN_REQUEST ->
          new AdminRequest(
              log, from, to, term, in.getLong(), false, AdminFormat.readOperation(in.getRest()));
        case SERVER_HEARTBEAT ->
          new ServerHeartbeat(
              from, to, in.getLong(), changes(), count(), count(), in.getLong(), count(), false);
        default -> content(type);
      };
    }

    Message extension(int kind) {
      if (SIGNALS.contains(kind)) {
        Wait.Signal signal = Wait.Signal.values()[SIGNALS.indexOf(kind)];
        return new Wait(log, from, to, term, signal, in.getLong(), count());
      }
      return switch (kind) {
        case PING -> new Ping(from, to, in.getLong(), protocol());
        case PING_RESPONSE -> new PingResponse(from, to, in.getLong(), protocol());
        case DIGEST_REPORT -> content(MessageType.DIGEST_REPORT);
        case DIGEST_VERDICT -> content(MessageType.DIGEST_VERDICT);
        case BACKLOG_REQUEST -> content(MessageType.BACKLOG_REQUEST);
        case BACKLOG_RESPONSE -> content(MessageType.BACKLOG_RESPONSE);
        case COMMIT_DELAY -> content(MessageType.COMMIT_DELAY);
        case STATUS_REQUEST -> content(MessageType.STATUS_REQUEST);
        case STATUS_RESPONSE -> content(MessageType.STATUS_RESPONSE);
        case GROUP_DATA_REQUEST ->
          new GroupDataRequest(
              from, to, groupStates().stream().map(GroupDataResponse.Group::id).toList());
        case GROUP_DATA_RESPONSE -> content(MessageType.GROUP_DATA_RESPONSE);
        case READ_INDEX -> content(MessageType.READ_INDEX);
        case REPLACED -> {
          in.getLong(); // The time and the index of a Wait, which nobody reads here.
          in.getLong();
          yield new Replaced(log, from, to, term);
        }
        default ->
          throw new IllegalArgumentException("the kind " + kind + " of message is unknown");
      };
    }

    private int protocol() {
      return 4 + Long.bitCount(in.getLong() & (VERSION_5 | VERSION_6));
    }
  }
}
