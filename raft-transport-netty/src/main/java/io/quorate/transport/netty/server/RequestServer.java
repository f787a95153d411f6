// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import io.netty.channel.ChannelHandlerContext;
import io.quorate.client.Preview10Texts;
import io.quorate.model.Bytes;
import io.quorate.spi.ClientRole;
import io.quorate.spi.Transport;
import io.quorate.text.LogLimit;
import io.quorate.text.Printable;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.BatchWriter;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.proto.RequestHeader;
import io.quorate.transport.netty.proto.ResponseHeader;
import io.quorate.transport.netty.threads.EventLoopQueue;
import io.quorate.transport.netty.tls.PeerCertificate;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the requests of one client.
 *
 * <p>This server stops reading from the client while too many of its requests or answers wait. So a
 * client can only slow down itself. {@link ClientMemory} limits the memory of all clients together.
 */
final class RequestServer extends FrameHandler {
  private static final SafeLogger LOG = SafeLogger.of(RequestServer.class);
  private static final LogLimit FAILURES = new LogLimit();
  private static final int MAX_WAITING_BYTES = 16 << 20;

  /**
   * Must stay well above the watches that {@code RunningClient} allows, because each of them is a
   * waiting request.
   */
  private static final int MAX_WAITING_REQUESTS = 4096;

  private final Transport.Receiver receiver;
  private final EventLoopQueue<Pending> answers;
  private final ClientMemory memory;
  private final ClientRole role;
  private final OperatorLog operatorLog;
  private final AddressSubscribers subscribers;
  private final BatchWriter batches;
  private long waitingBytes;
  private int waitingRequests;
  private boolean wantsFlush;

  RequestServer(
      Connection connection,
      Transport.Receiver receiver,
      EventLoopQueue<Pending> answers,
      ClientMemory memory,
      OperatorLog operatorLog,
      AddressSubscribers subscribers) {
    super(connection);
    this.subscribers = subscribers;
    this.operatorLog = operatorLog;
    this.memory = memory;
    this.receiver = receiver;
    this.answers = answers;
    this.role = PeerCertificate.roleOf(connection);
    this.batches = new BatchWriter(connection, FrameType.RESPONSES);
  }

  /** A request and, later, its answer. Any thread may answer, and only the first counts. */
  static final class Pending implements Consumer<Bytes>, Batch.Item {
    private static final AtomicIntegerFieldUpdater<Pending> ANSWERS =
        AtomicIntegerFieldUpdater.newUpdater(Pending.class, "answers");

    final RequestServer server;
    private final long id;
    private final int requestBytes;
    private final boolean cameInBatch;

    @SuppressWarnings("UnusedVariable") // The updater uses it.
    private volatile int answers;

    // The queue of the event loop publishes these fields.
    private Bytes response = Bytes.EMPTY;
    private @Nullable String failure;

    private Pending(RequestServer server, long id, int requestBytes, boolean cameInBatch) {
      this.server = server;
      this.id = id;
      this.requestBytes = requestBytes;
      this.cameInBatch = cameInBatch;
    }

    @Override
    public void accept(Bytes answer) {
      end(answer, null);
    }

    private void fail(String why) {
      end(null, why);
    }

    private void end(@Nullable Bytes answer, @Nullable String why) {
      if (ANSWERS.compareAndSet(this, 0, 1)) {
        response = answer == null ? Bytes.EMPTY : answer;
        failure = why;
        server.answers.add(this);
      }
    }

    @Override
    public long id() {
      return id;
    }

    @Override
    public long size() {
      return response.size();
    }

    @Override
    public void writeTo(ByteBuffer target) {
      response.writeTo(target);
    }
  }

  @Override
  public void onFrame(Frame frame) throws ProtocolException {
    if (frame.type() == FrameType.REQUESTS) {
      Batch.read(
          frame, (id, request) -> start(request, new Pending(this, id, request.size(), true)));
    } else if (frame.type() == FrameType.REQUEST) {
      long id = frame.header(RequestHeader.parser()).getId();
      Bytes request = frame.payload();
      start(request, new Pending(this, id, request.size(), false));
    } else if (frame.type() == FrameType.HOSTS) {
      subscribers.onRequest(connection(), frame.payload());
    }
    startOrStopReading();
  }

  private void start(Bytes request, Pending pending) {
    waitingBytes += request.size();
    memory.addRequestBytes(request.size());
    waitingRequests++;
    try {
      receiver.request(request, role, operatorLog.track(request, pending));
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
  boolean write(Pending answered) {
    waitingBytes -= answered.requestBytes;
    memory.addRequestBytes(-answered.requestBytes);
    waitingRequests--;
    if (!connection().channel().isActive()) {
      return false;
    }
    if (!answered.cameInBatch || answered.failure != null || !Batch.canHold(answered)) {
      writeAlone(answered);
      memory.update(this);
    } else if (batches.add(answered)) {
      memory.update(this);
    }
    boolean first = !wantsFlush;
    wantsFlush = true;
    return first;
  }

  private void writeAlone(Pending answered) {
    ResponseHeader.Builder header = ResponseHeader.newBuilder().setId(answered.id);
    if (answered.failure != null) {
      header.setFailure(answered.failure);
    }
    Bytes response = answered.response;
    if (!connection().accepts(header.build(), answered)) {
      header
          .setTooLarge(true)
          .setFailure(Preview10Texts.RESPONSE_TOO_LARGE + response.size()
              + " B does not fit into a frame of " + Frame.MAX_BYTES + " B");
      response = Bytes.EMPTY;
    }
    batches.write();
    connection().write(FrameType.RESPONSE, header.build(), new BytesPayload(response));
  }

  void flush() {
    wantsFlush = false;
    batches.write();
    connection().flush();
    if (connection().channel().isActive()) {
      memory.update(this);
    }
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
    boolean reads = memory.hasRoom(waitingBytes)
        && waitingBytes < MAX_WAITING_BYTES
        && waitingRequests < MAX_WAITING_REQUESTS
        && connection().channel().isWritable();
    if (connection().channel().config().isAutoRead() != reads) {
      connection().channel().config().setAutoRead(reads);
    }
  }
}
