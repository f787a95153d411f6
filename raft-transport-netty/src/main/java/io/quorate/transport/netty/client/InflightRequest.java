// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.model.Bytes;
import io.quorate.transport.netty.client.RequestFailedException.Delivery;
import io.quorate.wire.Fields;
import java.util.concurrent.CompletableFuture;

/** A request that waits for its response. Used by one thread at a time. */
final class InflightRequest {
  final Bytes content;

  /** Further facts, for a server that reads them. */
  final Fields fields;

  /** Latest time for the response, as {@link System#nanoTime} gives it. */
  final long deadlineNanos;

  final CompletableFuture<Bytes> future = new CompletableFuture<>();

  /** True if the server may have received the request. */
  boolean sent;

  InflightRequest(Bytes content, Fields fields, long deadlineNanos) {
    this.content = content;
    this.fields = fields;
    this.deadlineNanos = deadlineNanos;
  }

  void fail(String message) {
    future.completeExceptionally(
        new RequestFailedException(sent ? Delivery.SENT : Delivery.NOT_SENT, message));
  }

  void failAsTooLarge(String message) {
    future.completeExceptionally(new RequestFailedException(Delivery.TOO_LARGE, message));
  }
}
