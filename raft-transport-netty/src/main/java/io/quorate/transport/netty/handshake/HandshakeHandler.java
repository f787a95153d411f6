// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.FrameHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Either end of a handshake. It closes the connection if the handshake takes too long. */
abstract class HandshakeHandler extends FrameHandler {
  static final String NO_HANDSHAKE = "no handshake in time";

  private static final int TICKS = 4;

  /** End of a handshake whose limit is extended. */
  private static final int MAX_TICKS = 5 * TICKS;

  private final Duration limit;
  private @Nullable Future<?> timeout;
  private int ticks;

  HandshakeHandler(Connection connection, Duration limit) {
    super(connection);
    this.limit = limit;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    // A pause of this process counts as one tick, because the other end is not to blame for it.
    long interval = Math.max(1, limit.toNanos() / TICKS);
    timeout =
        ctx.executor().scheduleWithFixedDelay(this::tick, interval, interval, TimeUnit.NANOSECONDS);
  }

  private void tick() {
    if (++ticks == MAX_TICKS || isOverdue(ticks - TICKS)) {
      connection().close(Cause.PAUSED, NO_HANDSHAKE);
    }
  }

  /** Is called at each tick, with the number of ticks since the limit, which begins below 0. */
  boolean isOverdue(int ticksLate) {
    return ticksLate >= 0;
  }

  /**
   * Replaces this handler, after a successful handshake.
   *
   * @param takeOver adds the last handler to the pipeline
   */
  final void finish(ChannelHandler keepAlive, Runnable takeOver) {
    connection().allowLargeFrames();
    try {
      connection().channel().pipeline().remove(this);
      connection().channel().pipeline().addLast(keepAlive);
      takeOver.run();
    } catch (Throwable e) {
      // No handler is left that would close it, and pings would keep it open for ever.
      closeAfter(e);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    if (timeout != null) {
      timeout.cancel(false);
    }
  }
}
