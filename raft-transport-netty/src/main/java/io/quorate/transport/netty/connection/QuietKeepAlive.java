// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.proto.Ping;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link KeepAlive} of a client whose server tolerates a quiet connection. It pings only if
 * requests and responses do not prove that both ends live, and closes the connection after three
 * pings without an answer. Confined to the event loop.
 *
 * <p>While a response is due, the pings begin after a silent tick, so a request leaves a dead
 * connection after {@code deadAfter}. Otherwise they begin after a rest of 4.2 s by default. That
 * is longer than the pause between two renewals of a default lease or two checks of parked watches,
 * and still ends a dead connection within half of that lease.
 */
public final class QuietKeepAlive extends ChannelInboundHandlerAdapter {
  private final Connection connection;
  private final UnreadOutput output;
  private final LongSupplier clock;
  private final long tickNanos;
  private final long restNanos;
  private BooleanSupplier isResponseDue = () -> false;
  private @Nullable Future<?> timer;
  private long tickAt;
  private long bytesSeen;
  private long readAt;
  private long wroteAt;

  /** Nothing has arrived since a request, which may have timed out meanwhile. */
  private boolean isUnanswered;

  /** Counted instead of the time, because a pause of this process is not the server's fault. */
  private int unansweredPings;

  public QuietKeepAlive(Connection connection, Duration deadAfter, LongSupplier clock) {
    this.connection = connection;
    this.output = new UnreadOutput(connection, deadAfter);
    this.clock = clock;
    this.tickNanos = Math.max(1, deadAfter.toNanos() / KeepAlive.TICKS);
    this.restNanos = deadAfter.toNanos() + tickNanos / 5;
    this.readAt = clock.getAsLong();
    this.wroteAt = readAt;
  }

  /** Returns whether a server with this idle timeout waits for a rest and the pings after it. */
  public static boolean isTolerated(Duration deadAfter, Duration ofServer) {
    return ofServer.compareTo(deadAfter.multipliedBy(2)) >= 0;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    plan(readAt, restNanos);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    if (timer != null) {
      timer.cancel(false);
    }
  }

  /** Notes that requests were written. The condition holds while the server owes a response. */
  public void onRequests(BooleanSupplier isDue) {
    isResponseDue = isDue;
    wroteAt = clock.getAsLong();
    isUnanswered = isUnanswered || isDue.getAsBoolean();
    if (isUnanswered && tickAt - wroteAt > tickNanos) {
      plan(wroteAt, tickNanos);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object frame) {
    noteInput(); // The handler of a response may write the next request.
    ctx.fireChannelRead(frame);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    noteInput();
    ctx.fireChannelReadComplete();
  }

  private void noteInput() {
    if (connection.bytesRead() != bytesSeen) {
      bytesSeen = connection.bytesRead();
      readAt = clock.getAsLong();
      isUnanswered = false;
      unansweredPings = 0;
      connection.noteStalled(false);
    }
  }

  private void plan(long now, long delayNanos) {
    Future<?> former = timer;
    try {
      timer =
          connection.channel().eventLoop().schedule(this::tick, delayNanos, TimeUnit.NANOSECONDS);
    } catch (OutOfMemoryError _) {
      connection.close("there is no memory for its keep-alive");
    }
    tickAt = now + delayNanos;
    if (former != null) {
      former.cancel(false);
    }
  }

  private void tick() {
    timer = null;
    long now = clock.getAsLong();
    long silence = now - readAt;
    if (unansweredPings >= KeepAlive.TICKS - 1) {
      connection.close("nothing arrived for " + TimeUnit.NANOSECONDS.toMillis(silence) + " ms");
      return;
    }
    // The server must also hear from a client that only receives.
    long rest = restNanos - Math.max(silence, now - wroteAt);
    boolean waits = isUnanswered || unansweredPings > 0 || isResponseDue.getAsBoolean();
    plan(now, waits || rest <= 0 ? tickNanos : rest);
    boolean isWritable = output.tick();
    if (rest <= 0 || (waits && silence >= tickNanos)) {
      connection.noteStalled(unansweredPings++ > 0);
      if (isWritable) {
        wroteAt = now;
        connection.writeAndFlush(FrameType.PING, Ping.getDefaultInstance());
      }
    }
  }
}
