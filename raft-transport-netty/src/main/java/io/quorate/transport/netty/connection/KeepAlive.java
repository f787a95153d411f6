// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.connection.Connection.OutputState;
import io.quorate.transport.netty.proto.Ping;
import io.quorate.transport.netty.proto.Pong;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection on which nothing arrives any more. The end that has connected sends pings,
 * and the other end answers with pongs.
 *
 * <p>On a slow network, a ping can wait behind a large frame for longer than the limit. So the end
 * that has accepted also sends pongs while parts of a frame arrive.
 *
 * <p>If an end sends but does not read, the answers to it would use up memory. So this end stops
 * answering, and finally closes the connection.
 *
 * <p>Without this class, a connection would stay broken after a network partition. TCP soon tries
 * again only once a minute, while a new connection works at once.
 */
public final class KeepAlive extends ChannelInboundHandlerAdapter {
  private static final int TICKS = 4;

  private final Connection connection;
  private final Duration deadAfter;
  private final boolean asks;
  private final Supplier<Pong> pong;
  private @Nullable Future<?> ticking;
  private long bytesSeen;
  private int silentTicks;
  private boolean pinged;
  private OutputState output = OutputState.NONE;
  private int unreadTicks;

  private KeepAlive(Connection connection, Duration deadAfter, boolean asks, Supplier<Pong> pong) {
    this.connection = connection;
    this.deadAfter = deadAfter;
    this.asks = asks;
    this.pong = pong;
  }

  public static KeepAlive asking(Connection connection, Duration deadAfter) {
    return new KeepAlive(connection, deadAfter, true, Pong::getDefaultInstance);
  }

  public static KeepAlive answering(
      Connection connection, Duration deadAfter, Supplier<Pong> pong) {
    return new KeepAlive(connection, deadAfter, false, pong);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    // A fixed delay, not a fixed rate. An event loop that was blocked must first read what has
    // arrived.
    long interval = Math.max(1, deadAfter.toNanos() / TICKS);
    ticking = ctx.executor()
        .scheduleWithFixedDelay(() -> tick(ctx), interval, interval, TimeUnit.NANOSECONDS);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    if (ticking != null) {
      ticking.cancel(false);
    }
  }

  private void tick(ChannelHandlerContext ctx) {
    boolean reads = ctx.channel().config().isAutoRead();
    boolean progress = connection.bytesRead() != bytesSeen;
    if (progress || !reads) {
      bytesSeen = connection.bytesRead();
      silentTicks = 0;
    } else if (++silentTicks >= TICKS) {
      connection.close("nothing arrived for " + deadAfter.toMillis() + " ms");
      return;
    }
    connection.noteStalled(silentTicks >= TICKS / 2);
    if (!ctx.channel().isWritable()) {
      OutputState now = connection.outputState();
      unreadTicks = now.equals(output) ? unreadTicks + 1 : 0;
      output = now;
      if (unreadTicks >= TICKS) {
        connection.close("the other end read nothing for " + deadAfter.toMillis() + " ms");
      }
      return;
    }
    unreadTicks = 0;
    if (asks) {
      connection.writeAndFlush(FrameType.PING, Ping.getDefaultInstance());
    } else if (progress) {
      connection.writeAndFlush(FrameType.PONG, pong.get());
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object received) {
    Frame frame = (Frame) received;
    if (frame.type() == FrameType.PING) {
      pinged = true;
    } else if (frame.type() != FrameType.PONG || frame.headerBytes() > 0) {
      ctx.fireChannelRead(frame);
    }
  }

  /** Answers all pings that have arrived together with one pong. */
  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    if (pinged && ctx.channel().isWritable()) {
      connection.writeAndFlush(FrameType.PONG, pong.get());
    }
    pinged = false;
    ctx.fireChannelReadComplete();
  }
}
