// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.text.LogLimit;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.ProtocolException;
import java.io.IOException;

/**
 * The last handler of a pipeline. It receives frames. It closes the connection after exceptions.
 */
public abstract class FrameHandler extends ChannelInboundHandlerAdapter {
  private static final SafeLogger LOG = SafeLogger.of(FrameHandler.class);

  private static final LogLimit FAILURES = new LogLimit();

  private final Connection connection;

  protected FrameHandler(Connection connection) {
    this.connection = connection;
  }

  public final Connection connection() {
    return connection;
  }

  /**
   * Handles a frame, or ignores it if its type is unexpected.
   *
   * @throws ProtocolException if the connection must be closed
   */
  public abstract void onFrame(Frame frame) throws ProtocolException;

  @Override
  public final void channelRead(ChannelHandlerContext ctx, Object frame) throws ProtocolException {
    onFrame((Frame) frame);
  }

  @Override
  public final void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    closeAfter(cause);
  }

  protected final void closeAfter(Throwable cause) {
    // Close the connection first, because the logger may fail on an exception of the application.
    connection.close(describe(cause));
    logClosed(connection, cause);
  }

  static void logClosed(Object connection, Throwable cause) {
    if (!(cause instanceof IOException)) {
      FAILURES.log(end -> LOG.error(
          "closed the connection with {} after an exception: {}: {}{}",
          connection,
          cause.getClass().getName(),
          Printable.of(describe(cause)),
          end));
      LOG.debug("closed the connection with {} after an exception", connection, cause);
    }
  }

  /** Returns the message of an exception, or its class if there is no readable message. */
  public static String describe(Throwable cause) {
    String message;
    try {
      message = cause.getMessage();
    } catch (Throwable broken) {
      message = null;
    }
    return message == null ? cause.getClass().getSimpleName() : message;
  }
}
