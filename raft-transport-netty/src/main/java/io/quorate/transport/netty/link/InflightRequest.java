// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.link;

import io.quorate.model.Bytes;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.link.RequestFailedException.Delivery;
import io.quorate.wire.Envelope;
import io.quorate.wire.Fields;
import java.nio.ByteBuffer;

/** A request that waits for its response. It ends once. Used by one thread at a time. */
public abstract class InflightRequest implements Batch.Item {
  /** Further facts, for a server that reads them. */
  protected Fields fields;

  /** Time at which the request was made, as {@link System#nanoTime} gives it. */
  protected final long madeAt;

  /** Latest time for the response. */
  protected final long deadlineNanos;

  /** True if the server may have received the request. */
  protected boolean sent;

  /** True if the request was sent to a server of preview 10, whose texts tell the causes. */
  protected boolean isForPreview10;

  private long id;

  protected InflightRequest(Fields fields, long madeAt, long deadlineNanos) {
    this.fields = fields;
    this.madeAt = madeAt;
    this.deadlineNanos = deadlineNanos;
  }

  /** Lets a request that has waited bring its fields up to date. */
  protected void beforeWrite() {}

  protected abstract long contentSize();

  /** Writes the content straight into its frame. */
  protected abstract void writeContent(ByteBuffer target);

  /** Returns whether a healthy server answers soon. */
  protected abstract boolean isPrompt();

  /**
   * Returns whether the request is prompt, and the client may send it to another server instead.
   */
  protected abstract boolean isMovable();

  /** Returns whether the request is a long wait, which the client may repeat at any time. */
  protected boolean isParked() {
    return false;
  }

  /** Ends a parked request, which is no failure of its server. */
  protected void onRecalled(RequestFailedException reason) {
    onFailure(reason);
  }

  protected abstract void onResponse(Bytes response);

  protected abstract void onFailure(RequestFailedException failure);

  /** Gives the request its id. */
  final void prepare(long newId) {
    id = newId;
  }

  @Override
  public final long id() {
    return id;
  }

  @Override
  public final long size() {
    return Envelope.headSize(fields) + contentSize();
  }

  @Override
  public final void writeTo(ByteBuffer target) {
    Envelope.writeHead(fields, target);
    writeContent(target);
  }

  final void fail(String message) {
    fail(sent ? Delivery.SENT : Delivery.NOT_SENT, Unreachable.of(message));
  }

  final void fail(Delivery delivery, Unreachable why) {
    onFailure(new RequestFailedException(delivery, why));
  }
}
