// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.link;

import io.quorate.model.Bytes;
import io.quorate.transport.netty.link.RequestFailedException.Delivery;
import io.quorate.wire.Fields;

/** A request that waits for its response. It ends once. Used by one thread at a time. */
public abstract class InflightRequest {
  final Bytes content;

  /** Further facts, for a server that reads them. */
  final Fields fields;

  /** Time at which the request was made, as {@link System#nanoTime} gives it. */
  protected final long madeAt;

  /** Latest time for the response. */
  final long deadlineNanos;

  /** True if the server may have received the request. */
  protected boolean sent;

  protected InflightRequest(Bytes content, Fields fields, long madeAt, long deadlineNanos) {
    this.content = content;
    this.fields = fields;
    this.madeAt = madeAt;
    this.deadlineNanos = deadlineNanos;
  }

  /** Returns whether a healthy server answers soon, and any other server could answer instead. */
  protected abstract boolean isMovable();

  protected abstract void onResponse(Bytes response);

  protected abstract void onFailure(RequestFailedException failure);

  final void fail(String message) {
    onFailure(new RequestFailedException(sent ? Delivery.SENT : Delivery.NOT_SENT, message));
  }

  final void failAsTooLarge(String message) {
    onFailure(new RequestFailedException(Delivery.TOO_LARGE, message));
  }
}
