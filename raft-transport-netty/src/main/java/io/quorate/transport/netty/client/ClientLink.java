// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.EnvelopePayload;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameEncoder;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.handshake.CallingEnd;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.proto.RequestHeader;
import io.quorate.transport.netty.proto.ResponseHeader;
import io.quorate.transport.netty.settings.AddressChecks;
import io.quorate.wire.Fields;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection of a client, and the requests that wait for it or for their responses. The link
 * connects when there is a request to send. Confined to the event loop, except for {@link #close}.
 */
final class ClientLink {
  private static final Logger LOG = LoggerFactory.getLogger(ClientLink.class);

  private final NodeAddress address;
  private final CallingEnd caller;
  private final EventLoop loop;
  private final Dialer dialer;

  private final Queue<InflightRequest> unsent = new ArrayDeque<>();
  private final Map<Long, InflightRequest> sent = new HashMap<>();
  private @Nullable Connection connection;
  private boolean connecting;
  private boolean closed;
  private long lastId;
  private @Nullable Future<?> timeoutCheck;
  private long timeoutCheckNanos;

  ClientLink(NodeAddress address, String clusterId, Dialer dialer) {
    this.address = address;
    this.caller = new CallingEnd.Client(clusterId);
    this.loop = dialer.loop();
    this.dialer = dialer;
  }

  /** Takes a request, and ends it at its deadline at the latest. */
  void send(InflightRequest request) {
    if (closed) {
      request.fail("the client is closed");
      return;
    }
    unsent.add(request);
    checkTimeoutsAt(request.deadlineNanos);
    if (connection == null && !connecting) {
      connecting = true;
      dialer.dial(address, caller, new Attempt());
    }
  }

  /**
   * Sends requests until too many bytes wait for a slow server. The client limits the bytes of the
   * others, which wait here.
   */
  void flush() {
    Connection open = connection;
    if (open == null) {
      return;
    }
    boolean wrote = false;
    while (!unsent.isEmpty() && open.channel().isWritable()) {
      wrote |= write(unsent.remove(), open);
    }
    if (wrote) {
      open.flush();
    }
  }

  private boolean write(InflightRequest request, Connection open) {
    Fields fields = request.fields;
    if (fields.hasRequired() && !open.hasExtensions()) {
      request.fail(
          address + " runs a release that is too old for this request: upgrade the servers first");
      return false;
    }
    RequestHeader header = RequestHeader.newBuilder().setId(++lastId).build();
    FrameEncoder.Payload payload = open.hasExtensions()
        ? EnvelopePayload.of(fields, request.content)
        : new BytesPayload(request.content);
    if (!open.accepts(header, payload)) {
      request.failAsTooLarge("a request of " + payload.size() + " B does not fit into a frame of "
          + Frame.MAX_BYTES + " B");
      return false;
    }
    // First of all: if there is no memory for the frame, the request still ends at its deadline.
    request.sent = true;
    sent.put(lastId, request);
    open.write(FrameType.REQUEST, header, payload);
    return true;
  }

  /** Fails all requests, also later ones. May be called by any thread. */
  void close() {
    try {
      loop.execute(() -> {
        closed = true;
        failAll("the client is closed");
        if (connection != null) {
          connection.close("closed");
        }
      });
    } catch (RejectedExecutionException e) {
      LOG.debug("the client of {} was closed before", address);
    }
  }

  /** Returns whether no request waits for the server. */
  boolean isIdle() {
    return unsent.isEmpty() && sent.isEmpty();
  }

  private Stream<InflightRequest> requests() {
    return Stream.concat(sent.values().stream(), unsent.stream());
  }

  private void failAll(String message) {
    List<InflightRequest> failed = requests().toList();
    sent.clear();
    unsent.clear();
    failed.forEach(request -> request.fail(message));
  }

  private void onResponse(Frame frame) throws ProtocolException {
    ResponseHeader header = frame.header(ResponseHeader.parser());
    InflightRequest request = sent.remove(header.getId());
    if (request == null) {
      // The request had timed out before the response arrived.
      return;
    }
    if (header.hasFailure()) {
      request.fail(header.getFailure());
    } else {
      request.future.complete(frame.payload());
    }
  }

  private void checkTimeoutsAt(long nanos) {
    if (timeoutCheck != null) {
      if (timeoutCheckNanos - nanos <= 0) {
        return;
      }
      timeoutCheck.cancel(false);
    }
    timeoutCheckNanos = nanos;
    timeoutCheck = loop.schedule(
        this::checkTimeouts, Math.max(0, nanos - System.nanoTime()), TimeUnit.NANOSECONDS);
  }

  /**
   * Fails the overdue requests, and schedules the next check. One timer serves all requests. Nearly
   * all of them are answered in time, and a timer for each would cost more than the request.
   */
  private void checkTimeouts() {
    timeoutCheck = null;
    long now = System.nanoTime();
    Predicate<InflightRequest> isOverdue = request -> request.deadlineNanos - now <= 0;
    List<InflightRequest> overdue = requests().filter(isOverdue).toList();
    sent.values().removeIf(isOverdue);
    unsent.removeIf(isOverdue);
    requests()
        .map(request -> request.deadlineNanos)
        .reduce((a, b) -> a - b <= 0 ? a : b)
        .ifPresent(this::checkTimeoutsAt);
    for (InflightRequest request : overdue) {
      request.fail(address + (request.sent ? " has not answered in time" : " does not answer"));
    }
  }

  private final class Attempt implements Dialer.Attempt {

    @Override
    public void established(Connection established) {
      connecting = false;
      if (closed) {
        established.close("closed");
        return;
      }
      connection = established;
      established.channel().pipeline().addLast(new ResponseReader(established));
      flush();
    }

    @Override
    public void failed(String why) {
      connecting = false;
      failAll(AddressChecks.whyUnreachable(address, why));
    }

    @Override
    public void lost(String why) {
      connection = null;
      failAll("connection to " + address + " lost: " + why);
    }
  }

  private final class ResponseReader extends FrameHandler {
    ResponseReader(Connection connection) {
      super(connection);
    }

    @Override
    public void onFrame(Frame frame) throws ProtocolException {
      if (frame.type() == FrameType.RESPONSE) {
        onResponse(frame);
      }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
      flush();
    }
  }
}
