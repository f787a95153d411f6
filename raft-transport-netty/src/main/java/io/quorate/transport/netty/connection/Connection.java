// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import com.google.protobuf.MessageLite;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOutboundBuffer;
import io.quorate.message.Message;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameDecoder;
import io.quorate.transport.netty.codec.FrameEncoder;
import io.quorate.transport.netty.codec.FrameEncoder.Payload;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.proto.Refusal;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A channel that carries frames. Confined to its event loop. */
public final class Connection {
  private static final String REFUSED = "refused: ";

  private final Channel channel;
  private final FrameDecoder decoder = new FrameDecoder(Frame.MAX_HANDSHAKE_BYTES);
  private final FrameWriter writer;
  private int maxFrameBytes = Frame.MAX_HANDSHAKE_BYTES;
  private int version;
  private long bytesAtFlush;
  private OutputState backlog = OutputState.NONE;
  private @Nullable String whyClosed;

  /** Cause of the first reason. Without any reason, the other end has closed the connection. */
  private Cause cause = Cause.HANG_UP;

  /** Whether nothing has arrived for half of the time after which a connection counts as dead. */
  private boolean hasStalled;

  /** Adds a decoder to the pipeline of a new channel. The next handler then receives frames. */
  public Connection(Channel channel) {
    this.channel = channel;
    this.writer = new FrameWriter(channel);
    channel.pipeline().addLast(decoder);
  }

  public Channel channel() {
    return channel;
  }

  /** Returns the version of the protocol that the other end has chosen, or 0 if this end has. */
  public int version() {
    return version;
  }

  public void version(int chosen) {
    version = chosen;
  }

  /** Allows frames of full size in both directions. Called after the handshake. */
  public void allowLargeFrames() {
    maxFrameBytes = Frame.MAX_BYTES;
    decoder.maxFrameBytes(maxFrameBytes);
  }

  /** Returns whether a frame can hold this header and payload. */
  public boolean accepts(MessageLite header, Payload payload) {
    return FrameEncoder.size(header, payload) <= maxFrameBytes;
  }

  /** Writes a frame. The next {@link #flush} sends it. */
  public void write(FrameType type, MessageLite header, Payload payload) {
    writer.write(type, header, payload);
  }

  /**
   * Writes a frame that may share a buffer with the next ones. It is lost with them if there is no
   * memory for that buffer. The payload must not change until the next {@link #flush}.
   */
  public void collect(FrameType type, MessageLite header, Payload payload) {
    writer.collect(type, header, payload);
  }

  /** Collects a message of this size in a frame that it may share with its neighbours. */
  public void merge(Message message, long bytes) {
    writer.merge(message, bytes);
  }

  public void writeAndFlush(FrameType type, MessageLite header) {
    write(type, header, Payload.NONE);
    flush();
  }

  public void flush() {
    bytesAtFlush = bytesRead();
    writer.flush();
  }

  /** Returns the number of bytes that had arrived when this end last sent any. */
  long bytesReadAtFlush() {
    return bytesAtFlush;
  }

  /**
   * Returns the number of bytes of memory that the other end uses. Only the other end can free it,
   * by sending the rest of a frame or by reading.
   */
  public long unfinishedBytes() {
    ChannelOutboundBuffer output = channel.unsafe().outboundBuffer();
    return decoder.bufferedBytes() + (output == null ? 0 : output.totalPendingWriteBytes());
  }

  /** Returns whether frames wait to be sent, and the first one has changed since the last call. */
  public boolean hasSentBacklog() {
    OutputState before = backlog;
    backlog = outputState();
    return backlog.bytes > 0
        && (backlog.first != before.first || backlog.progress != before.progress);
  }

  /** Returns the state of the output. If it does not change, the other end has read nothing. */
  OutputState outputState() {
    ChannelOutboundBuffer output = channel.unsafe().outboundBuffer();
    return output == null
        ? OutputState.NONE
        : new OutputState(
            System.identityHashCode(output.current()),
            output.totalPendingWriteBytes(),
            output.currentProgress());
  }

  /**
   * The frames that wait to be sent.
   *
   * @param first identity of the first frame
   * @param bytes number of bytes of all frames
   * @param progress number of bytes of the first frame that were sent
   */
  record OutputState(int first, long bytes, long progress) {
    static final OutputState NONE = new OutputState(0, 0, 0);
  }

  /** Returns whether the bytes that have arrived end in the middle of a frame. */
  public boolean isInFrame() {
    return decoder.isInFrame();
  }

  public long bytesRead() {
    return decoder.bytesRead();
  }

  public void close(String why) {
    close(Cause.OTHER, why);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Nobody needs the result.
  public void close(Cause newCause, String why) {
    noteClosing(newCause, why);
    channel.close();
  }

  /** Closes the connection after this time, unless it ends earlier. */
  public void closeAfter(Duration time, String why) {
    Future<?> timer =
        channel.eventLoop().schedule(() -> close(why), time.toNanos(), TimeUnit.NANOSECONDS);
    channel.closeFuture().addListener(closed -> timer.cancel(false));
  }

  /** Notes why the connection will be closed. Only the first reason counts. */
  public void noteClosing(Cause newCause, String why) {
    if (whyClosed == null) {
      cause = newCause;
      whyClosed = why;
    }
  }

  /** Closes the connection, because the other end has refused this one. */
  public void closeRefused(Refusal refusal) {
    close(RefusalFrames.causeOf(refusal), REFUSED + refusal.getExplanation());
  }

  /** Sends a refusal, and closes the connection. */
  public void refuse(Refusal refusal) {
    noteClosing(RefusalFrames.causeOf(refusal), REFUSED + refusal.getExplanation());
    channel
        .writeAndFlush(writer.encode(FrameType.REFUSAL, refusal, Payload.NONE))
        .addListener(ChannelFutureListener.CLOSE);
  }

  public boolean isClosed() {
    return channel.closeFuture().isDone();
  }

  public String whyClosed() {
    if (whyClosed != null) {
      return whyClosed;
    }
    return "closed by the other end"
        + (hasStalled ? ", which had not answered the last pings" : "");
  }

  void noteStalled(boolean isStalled) {
    hasStalled = isStalled;
  }

  /** Returns whether nothing has arrived for a long time, until now or until the end. */
  public boolean hasStalled() {
    return hasStalled;
  }

  /** Returns why the connection was closed before the end of its handshake. */
  public DialFailure failure() {
    return new DialFailure(cause, whyClosed());
  }

  /** Returns the address of the other end without the port. */
  public String remoteHost() {
    return channel.remoteAddress() instanceof InetSocketAddress address
        ? address.getAddress().getHostAddress()
        : "unknown";
  }

  @Override
  public String toString() {
    return String.valueOf(channel.remoteAddress());
  }
}
