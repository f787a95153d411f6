// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.netty.channel.ChannelHandlerContext;
import io.quorate.message.Message;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.text.LogLimit;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.MessageFrame;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.handshake.HandshakeAcceptor.CallingNode;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.preview10.OldFrame;
import io.quorate.transport.netty.proto.GroupIntroduction;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Ping;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives the messages of one server. Their sender and receiver are those of the handshake, so
 * that a message cannot claim another sender.
 */
public final class MessageReader extends FrameHandler {
  private static final SafeLogger LOG = SafeLogger.of(MessageReader.class);

  private static final LogLimit UNREADABLE = new LogLimit();

  private final NodeId from;
  private final AcceptedGroups groups;
  private final NodeId self;
  private final Transport.Receiver receiver;

  /** Monitors the connection if heartbeats share it with large messages, and is null otherwise. */
  private final @Nullable BusyLinkDetector busyTime;

  private long bytesSeen;

  /** Messages that have arrived since the last delivery. */
  private List<Message> arrived = new ArrayList<>();

  public MessageReader(Connection connection, CallingNode caller, LocalEnd local) {
    super(connection);
    this.from = caller.id();
    this.groups = new AcceptedGroups(connection, caller, local);
    this.self = local.self();
    this.receiver = local.receiver();
    this.busyTime = caller.lane() == Lane.LANE_CONSENSUS ? new BusyLinkDetector() : null;
  }

  /** Asks the server whether it has a cluster for a group in which this one is an empty seed. */
  public void onEmptySeed(GroupId group) {
    groups.onEmptySeed(group);
  }

  @Override
  public void onFrame(Frame frame) throws ProtocolException {
    if (frame.type() == FrameType.GROUP) {
      onGroup(frame.header(GroupIntroduction.parser()));
    } else if (frame.type() == FrameType.MESSAGES) {
      MessageFrame.read(frame, from, self, this::onMessage, this::onInvalid);
    } else if (frame.type() == FrameType.OLD_MESSAGE || frame.type() == FrameType.OLD_MESSAGES) {
      OldFrame.read(frame, from, self, this::onMessage, this::onInvalid);
    } else if (frame.type() == FrameType.LAST) {
      deliver();
      connection().close("the other end goes on in a newer connection");
    }
  }

  private void onMessage(Message message) {
    if (groups.hears(message.group())) {
      arrived.add(message);
    }
  }

  /** Delivers the messages that were read together. */
  private void deliver() {
    List<Message> messages = arrived;
    if (!messages.isEmpty()) {
      arrived = new ArrayList<>();
      try {
        receiver.receive(messages);
      } catch (RuntimeException e) {
        LOG.error("{}: the receiver failed on {}", self, messages, e);
      }
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    deliver();
    if (hasBeenBusy() && groups.hears(GroupId.OF_SERVER)) {
      receiver.bytesArriving(from);
      if (ctx.channel().isWritable()) {
        connection().writeAndFlush(FrameType.ARRIVING, Ping.getDefaultInstance());
      }
    }
    ctx.fireChannelReadComplete();
  }

  /** Notes the bytes that have arrived. Returns whether it is time to report a busy connection. */
  private boolean hasBeenBusy() {
    boolean isNew = connection().bytesRead() != bytesSeen;
    bytesSeen = connection().bytesRead();
    boolean isInFrame = connection().isInFrame();
    return busyTime != null
        && isNew
        && (isInFrame || busyTime.isMeasuring())
        && busyTime.onRead(isInFrame, System.nanoTime());
  }

  private void onGroup(GroupIntroduction introduction) throws ProtocolException {
    if (introduction.getGroup() < 0) {
      throw new ProtocolException("an introduction of an impossible group");
    }
    groups.introduce(introduction);
  }

  /**
   * Drops an invalid message. Its checksum was right, so a later or a faulty version has sent it
   * like that. A new connection would not help.
   */
  private void onInvalid(ProtocolException failure) {
    String why = Printable.of(FrameHandler.describe(failure));
    UNREADABLE.log(end -> LOG.warn("{}: dropped a message from {}: {}{}", self, from, why, end));
  }

  /** Stops reading from a server that does not read the answers to its pings. */
  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    ctx.channel().config().setAutoRead(ctx.channel().isWritable());
  }
}
