// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.link;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.quorate.client.Preview10Texts;
import io.quorate.message.types.ServerMessage.Ping;
import io.quorate.model.Bytes;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.BatchWriter;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.link.RequestFailedException.Delivery;
import io.quorate.transport.netty.proto.RequestHeader;
import io.quorate.transport.netty.proto.ResponseHeader;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a {@link ClientLink}, from their arrival until their responses or deadlines.
 * Confined to the event loop.
 */
final class OpenRequests {
  private final NodeAddress address;
  private final EventLoop loop;
  private final Runnable afterTimeouts;
  private final Queue<InflightRequest> unsent = new ArrayDeque<>();

  /** Requests by their ids, the oldest first. */
  private final Map<Long, InflightRequest> sent = new LinkedHashMap<>();

  private long lastId;
  private @Nullable Future<?> timeoutCheck;
  private long timeoutCheckNanos;

  OpenRequests(NodeAddress address, EventLoop loop, Runnable afterTimeouts) {
    this.address = address;
    this.loop = loop;
    this.afterTimeouts = afterTimeouts;
  }

  void add(InflightRequest request) {
    unsent.add(request);
    checkTimeoutsAt(request.deadlineNanos);
  }

  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  boolean awaitsResponse() {
    return !sent.isEmpty();
  }

  /** Returns whether the server owes a response to a request that is not parked. */
  boolean isResponseDue() {
    for (InflightRequest request : sent.values()) {
      if (!request.isParked()) {
        return true;
      }
    }
    return false;
  }

  boolean writeUnsent(Connection open) {
    BatchWriter batches = new BatchWriter(open, FrameType.REQUESTS);
    boolean wrote = false;
    while (!unsent.isEmpty() && open.channel().isWritable()) {
      wrote |= write(unsent.remove(), open, batches);
    }
    batches.write();
    return wrote;
  }

  private boolean write(InflightRequest request, Connection open, BatchWriter batches) {
    request.isForPreview10 = open.version() == Ping.LAST_PROTOCOL;
    request.beforeWrite();
    request.prepare(++lastId);
    if (Batch.canHold(request)) {
      noteSent(request);
      batches.add(request);
      return true;
    }
    RequestHeader header = RequestHeader.newBuilder().setId(lastId).build();
    if (!open.accepts(header, request)) {
      request.fail(
          Delivery.TOO_LARGE,
          Unreachable.of("a request of " + request.size() + " B does not fit into a frame of "
              + Frame.MAX_BYTES + " B"));
      return false;
    }
    noteSent(request);
    batches.write();
    open.write(FrameType.REQUEST, header, request);
    return true;
  }

  /** Precedes the write: if there is no memory for the frame, the request still ends in time. */
  private void noteSent(InflightRequest request) {
    request.sent = true;
    sent.put(request.id(), request);
  }

  long oldest(Predicate<InflightRequest> condition, long now) {
    for (InflightRequest request : sent.values()) {
      if (condition.test(request)) {
        return request.madeAt;
      }
    }
    for (InflightRequest request : unsent) {
      if (condition.test(request)) {
        return request.madeAt;
      }
    }
    return now;
  }

  List<InflightRequest> remove(Predicate<InflightRequest> condition) {
    List<InflightRequest> removed = requests().filter(condition).toList();
    sent.values().removeIf(condition);
    unsent.removeIf(condition);
    return removed;
  }

  private Stream<InflightRequest> requests() {
    return Stream.concat(sent.values().stream(), unsent.stream());
  }

  void close(String message) {
    if (timeoutCheck != null) {
      timeoutCheck.cancel(false); // A shared thread would keep this link for up to a day.
    }
    remove(request -> true).forEach(request -> request.fail(message));
  }

  void onResponse(Frame frame) throws ProtocolException {
    ResponseHeader header = frame.header(ResponseHeader.parser());
    InflightRequest request = sent.remove(header.getId());
    if (request == null) {
      // The request had timed out before the response arrived.
      return;
    }
    if (header.getTooLarge()
        || (request.isForPreview10 && Preview10Texts.isTooLarge(header.getFailure()))) {
      request.fail(Delivery.ANSWER_TOO_LARGE, Unreachable.of(header.getFailure()));
    } else if (header.hasFailure()) {
      request.fail(header.getFailure());
    } else {
      request.onResponse(frame.payload());
    }
  }

  void onResponse(long id, Bytes response) {
    InflightRequest request = sent.remove(id);
    if (request != null) {
      request.onResponse(response);
    }
  }

  private void checkTimeoutsAt(long nanos) {
    if (timeoutCheck != null) {
      if (timeoutCheckNanos - nanos <= 0) {
        return;
      }
      timeoutCheck.cancel(false);
      timeoutCheck = null; // There may be no memory for the next one.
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
    List<InflightRequest> overdue = remove(request -> request.deadlineNanos - now <= 0);
    requests()
        .map(request -> request.deadlineNanos)
        .reduce((a, b) -> a - b <= 0 ? a : b)
        .ifPresent(this::checkTimeoutsAt);
    for (InflightRequest request : overdue) {
      request.fail(address + (request.sent ? " has not answered in time" : " does not answer"));
    }
    afterTimeouts.run();
  }
}
