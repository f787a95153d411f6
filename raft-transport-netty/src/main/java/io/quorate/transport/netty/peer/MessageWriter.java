// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.message.Message;
import io.quorate.model.GroupId;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameDecoder;
import io.quorate.transport.netty.codec.FrameEncoder;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.MessageFrame;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.codec.Versions;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.handshake.CallingEnd;
import io.quorate.transport.netty.preview10.OldFrame;
import io.quorate.transport.netty.proto.AskGroup;
import io.quorate.transport.netty.proto.Ping;
import io.quorate.transport.netty.proto.Pong;
import java.time.Duration;

/**
 * Sends messages on one connection. The other end only asks for introductions of groups on it, and
 * reports that the bytes of a large message arrive.
 *
 * <p>From the high water mark on, the writer drops entries and parts of snapshots until the low
 * water mark is reached. So a slow follower gets no entries for a while, instead of batches with
 * gaps between them. Small messages (heartbeats, votes, answers) have their own limit.
 */
final class MessageWriter extends FrameHandler {
  /**
   * Number of bytes of messages without entries that may wait. Such messages have their own limit,
   * so that entries never displace a heartbeat, a vote or an answer.
   */
  static final int MAX_SMALL_BYTES = 4 << 20;

  /** Time for the messages that wait on a replaced connection, which may be slow. */
  private static final Duration MAX_FINISH = Duration.ofMinutes(1);

  private static final SafeLogger LOG = SafeLogger.of(MessageWriter.class);

  /** Number of bytes of small messages that were written since the connection was last writable. */
  private long smallBytes;

  /** Number of bytes that had arrived at the last {@link #ping}, or -1. */
  private long bytesAtPing = -1;

  private boolean wantsFlush;
  private boolean toldOversize;
  private final IntroducedGroups groups;
  private final CallingEnd.Node caller;

  /** Creates the writer for a connection that this caller has opened. */
  MessageWriter(Connection connection, CallingEnd.Node caller) {
    super(connection);
    this.caller = caller;
    this.groups = new IntroducedGroups(connection, caller);
  }

  /**
   * Writes a message or drops it. Returns true if the caller must call {@link #flush}, because this
   * is the first message written since the last flush.
   */
  boolean write(Message message) {
    boolean isBulky = MessageSizes.isBulky(message);
    if (isFull(isBulky)) {
      // Perhaps the messages only wait because nobody has called flush yet.
      flush();
      if (isFull(isBulky)) {
        return false;
      }
    }
    long bytes = groups.introduce(message.group()) ? collect(message) : 0;
    if (bytes == 0) {
      return false;
    }
    if (!isBulky) {
      smallBytes += bytes;
    }
    boolean first = !wantsFlush;
    wantsFlush = true;
    return first;
  }

  /** Gives a message to the connection. Returns its size there, or 0 if it is dropped. */
  private long collect(Message message) {
    if (connection().version() < Versions.OWN.max()) {
      return collectOld(message);
    }
    long bytes = MessageFrame.sizeOf(message);
    if (bytes > Frame.MAX_BYTES - FrameDecoder.PREFIX_BYTES) {
      return dropOversize(message);
    }
    connection().merge(message, bytes);
    return bytes;
  }

  private long collectOld(Message message) {
    OldFrame old = OldFrame.of(message);
    if (!connection().accepts(old.header(), old.payload())) {
      return dropOversize(message);
    }
    connection().collect(FrameType.OLD_MESSAGE, old.header(), old.payload());
    return FrameEncoder.size(old.header(), old.payload());
  }

  private boolean isFull(boolean isBulky) {
    if (connection().channel().isWritable()) {
      smallBytes = 0;
      return false;
    }
    return isBulky || smallBytes >= MAX_SMALL_BYTES;
  }

  void flush() {
    wantsFlush = false;
    connection().flush();
  }

  /** Returns whether the messages of a group must wait for a connection with a proof. */
  boolean awaitsProof(GroupId group) {
    return groups.awaitsProof(group);
  }

  /**
   * Ends the connection behind all its messages. The other end closes it, because a socket that is
   * closed here would discard its unsent bytes as soon as a pong arrives.
   */
  void finish(String why) {
    connection().closeAfter(MAX_FINISH, why);
    connection().writeAndFlush(FrameType.LAST, Ping.getDefaultInstance());
  }

  /** Asks the other end for a sign of life. */
  void ping() {
    bytesAtPing = connection().bytesRead();
    connection().writeAndFlush(FrameType.PING, Ping.getDefaultInstance());
  }

  /** Returns whether nothing has arrived since a call of {@link #ping}. */
  boolean awaitsPong() {
    return bytesAtPing == connection().bytesRead();
  }

  private long dropOversize(Message message) {
    if (!toldOversize) {
      toldOversize = true;
      LOG.warn("dropped {}: it does not fit into a frame of {} B", message, Frame.MAX_BYTES);
    }
    return 0;
  }

  @Override
  public void onFrame(Frame frame) throws ProtocolException {
    if (frame.type() == FrameType.ASK_GROUP) {
      long group = frame.header(AskGroup.parser()).getGroup();
      if (group >= 0) {
        groups.onAsked(new GroupId(group));
      }
    } else if (frame.type() == FrameType.PONG) {
      caller.local().events().reachability().told(caller.target(), frame.header(Pong.parser()));
    } else if (frame.type() == FrameType.ARRIVING) {
      caller.local().receiver().bytesDelivered(caller.target());
    }
  }
}
