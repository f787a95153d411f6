// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import io.netty.channel.ChannelHandlerContext;
import io.quorate.model.Bytes;
import io.quorate.spi.ClientRole;
import io.quorate.spi.LogLimit;
import io.quorate.spi.Transport;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Printable;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.proto.RequestHeader;
import io.quorate.transport.netty.proto.ResponseHeader;
import io.quorate.transport.netty.threads.EventLoopQueue;
import io.quorate.transport.netty.tls.PeerCertificate;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the requests of one client.
 *
 * <p>This server stops reading from the client while too many of its requests or answers wait. So a
 * client can only slow down itself. {@link ClientMemory} limits the memory of all clients together.
 */
final class RequestServer extends FrameHandler {
  private static final Logger LOG = LoggerFactory.getLogger(RequestServer.class);
  private static final LogLimit FAILURES = new LogLimit();
  private static final int MAX_WAITING_BYTES = 16 << 20;
  private static final int MAX_WAITING_REQUESTS = 4096;

  private final Transport.Receiver receiver;
  private final EventLoopQueue<Answer> answers;
  private final ClientMemory memory;
  private final ClientRole role;
  private long waitingBytes;
  private int waitingRequests;
  private boolean wantsFlush;

  RequestServer(
      Connection connection,
      Transport.Receiver receiver,
      EventLoopQueue<Answer> answers,
      ClientMemory memory) {
    super(connection);
    this.memory = memory;
    this.receiver = receiver;
    this.answers = answers;
    this.role = PeerCertificate.roleOf(connection);
  }

  /** An answer that waits for the event loop: a response, or the reason of a failure. */
  record Answer(
      Pending request, @Nullable Bytes response, @Nullable String failure) {
    RequestServer server() {
      return request.server;
    }
  }

  /** A request that waits for the application. Any thread may answer, and only the first counts. */
  static final class Pending implements Consumer<Bytes> {
    private final RequestServer server;
    private final long id;
    private final int requestBytes;
    private final AtomicBoolean answered = new AtomicBoolean();

    private Pending(RequestServer server, long id, int requestBytes) {
      this.server = server;
      this.id = id;
      this.requestBytes = requestBytes;
    }

    @Override
    public void accept(Bytes response) {
      answer(response, null);
    }

    private void fail(String why) {
      answer(null, why);
    }

    private void answer(@Nullable Bytes response, @Nullable String failure) {
      if (answered.compareAndSet(false, true)) {
        server.answers.add(new Answer(this, response, failure));
      }
    }
  }

  @Override
  public void onFrame(Frame frame) throws ProtocolException {
    if (frame.type() != FrameType.REQUEST) {
      return;
    }
    Bytes request = frame.payload();
    Pending pending =
        new Pending(this, frame.header(RequestHeader.parser()).getId(), request.size());
    waitingBytes += request.size();
    memory.addRequestBytes(request.size());
    waitingRequests++;
    startOrStopReading();
    try {
      receiver.request(request, role, pending);
    } catch (RuntimeException e) {
      String why = describe(e);
      pending.fail("the request handler failed: " + why);
      FAILURES.log(end -> LOG.error(
          "the request handler failed: {}: {}{}", e.getClass().getName(), Printable.of(why), end));
      LOG.debug("the request handler failed", e);
    }
  }

  /**
   * Writes an answer. Called on the event loop. Returns true if the caller must call
   * {@link #flush}, because this is the first answer written since the last flush.
   */
  boolean write(Answer answer) {
    waitingBytes -= answer.request().requestBytes;
    memory.addRequestBytes(-answer.request().requestBytes);
    waitingRequests--;
    if (!connection().channel().isActive()) {
      return false;
    }
    ResponseHeader.Builder header = ResponseHeader.newBuilder().setId(answer.request().id);
    if (answer.failure() != null) {
      header.setFailure(answer.failure());
    }
    Bytes response = answer.response() == null ? Bytes.EMPTY : answer.response();
    if (!connection().accepts(header.build(), new BytesPayload(response))) {
      header.setFailure("a response of " + response.size() + " B does not fit into a frame of "
          + Frame.MAX_BYTES + " B");
      response = Bytes.EMPTY;
    }
    connection().write(FrameType.RESPONSE, header.build(), new BytesPayload(response));
    memory.update(this);
    boolean first = !wantsFlush;
    wantsFlush = true;
    return first;
  }

  void flush() {
    wantsFlush = false;
    connection().flush();
    startOrStopReading();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    startOrStopReading();
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext ctx) {
    memory.update(this);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    memory.remove(this);
  }

  void startOrStopReading() {
    boolean reads = memory.hasRoom()
        && waitingBytes < MAX_WAITING_BYTES
        && waitingRequests < MAX_WAITING_REQUESTS
        && connection().channel().isWritable();
    if (connection().channel().config().isAutoRead() != reads) {
      connection().channel().config().setAutoRead(reads);
    }
  }
}
