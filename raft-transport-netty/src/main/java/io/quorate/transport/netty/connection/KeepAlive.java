// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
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
 * that has accepted also sends pongs while parts of a frame arrive. A client gets none for a
 * single, complete request.
 *
 * <p>If an end sends but does not read, the answers to it would use up memory. So this end stops
 * answering, and finally closes the connection.
 *
 * <p>Without this class, a connection would stay broken after a network partition. TCP soon tries
 * again only once a minute, while a new connection works at once.
 */
public final class KeepAlive extends ChannelInboundHandlerAdapter {
  static final int TICKS = 4;

  private enum Role {
    ASKS,
    ANSWERS_SERVER,
    ANSWERS_CLIENT
  }

  private final Connection connection;
  private final Duration idleTimeout;
  private final long tickNanos;
  private final Role role;
  private final Supplier<Pong> pong;
  private final UnreadOutput output;
  private @Nullable Future<?> ticking;
  private long bytesSeen;
  private int silentTicks;
  private boolean pinged;

  private KeepAlive(
      Connection connection,
      Duration deadAfter,
      Duration idleTimeout,
      Role role,
      Supplier<Pong> pong) {
    this.connection = connection;
    this.idleTimeout = idleTimeout;
    this.tickNanos = Math.max(1, deadAfter.toNanos() / TICKS);
    this.role = role;
    this.pong = pong;
    this.output = new UnreadOutput(connection, deadAfter);
  }

  public static KeepAlive asking(Connection connection, Duration deadAfter) {
    return new KeepAlive(connection, deadAfter, deadAfter, Role.ASKS, Pong::getDefaultInstance);
  }

  public static KeepAlive answeringServer(
      Connection connection, Duration deadAfter, Supplier<Pong> pong) {
    return new KeepAlive(connection, deadAfter, deadAfter, Role.ANSWERS_SERVER, pong);
  }

  /** Returns the end that answers a client, which may be silent for the idle timeout. */
  public static KeepAlive answeringClient(
      Connection connection, Duration deadAfter, Duration idleTimeout) {
    return new KeepAlive(
        connection, deadAfter, idleTimeout, Role.ANSWERS_CLIENT, Pong::getDefaultInstance);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    if (role == Role.ANSWERS_CLIENT) {
      planCommonTick(ctx);
      return;
    }
    // A fixed delay, not a fixed rate. An event loop that was blocked must first read what has
    // arrived.
    ticking = ctx.executor()
        .scheduleWithFixedDelay(() -> tick(ctx), tickNanos, tickNanos, TimeUnit.NANOSECONDS);
  }

  /** Lets the ticks of all clients fall together, so that a fleet wakes the event loop once. */
  private void planCommonTick(ChannelHandlerContext ctx) {
    long delay = tickNanos - Math.floorMod(System.nanoTime(), tickNanos);
    try {
      ticking = ctx.executor()
          .schedule(
              () -> {
                planCommonTick(ctx);
                tick(ctx);
              },
              delay < tickNanos / 2 ? delay + tickNanos : delay,
              TimeUnit.NANOSECONDS);
    } catch (OutOfMemoryError _) {
      connection.close("there is no memory for its keep-alive");
    }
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
    boolean mayHidePing = connection.isInFrame() || connection.bytesReadAtFlush() < bytesSeen;
    if (progress || !reads) {
      bytesSeen = connection.bytesRead();
      silentTicks = 0;
    } else if (++silentTicks >= idleTimeout.toNanos() / tickNanos) {
      connection.close("nothing arrived for " + idleTimeout.toMillis() + " ms");
      return;
    }
    connection.noteStalled(silentTicks >= TICKS / 2);
    if (!output.tick()) {
      return;
    }
    if (role == Role.ASKS) {
      connection.writeAndFlush(FrameType.PING, Ping.getDefaultInstance());
    } else if (progress && (role == Role.ANSWERS_SERVER || mayHidePing)) {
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
