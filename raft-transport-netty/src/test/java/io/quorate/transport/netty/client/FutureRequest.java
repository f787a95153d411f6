// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.model.Bytes;
import io.quorate.transport.netty.link.InflightRequest;
import io.quorate.transport.netty.link.RequestFailedException;
import io.quorate.wire.Fields;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** A request whose end completes a future. */
final class FutureRequest extends InflightRequest {
  final CompletableFuture<Bytes> future = new CompletableFuture<>();
  private final Bytes content;

  FutureRequest(Bytes content, Fields fields, long deadlineNanos) {
    super(fields, System.nanoTime(), deadlineNanos);
    this.content = content;
  }

  @Override
  protected long contentSize() {
    return content.size();
  }

  @Override
  protected void writeContent(ByteBuffer target) {
    content.writeTo(target);
  }

  boolean wasSent() {
    return sent;
  }

  @Override
  protected boolean isPrompt() {
    return false;
  }

  @Override
  protected boolean isMovable() {
    return false;
  }

  @Override
  protected void onResponse(Bytes response) {
    future.complete(response);
  }

  @Override
  protected void onFailure(RequestFailedException failure) {
    future.completeExceptionally(failure);
  }
}
