// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.ServerReport;
import io.quorate.UnavailableException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.StatusFormat;

/** A request for the status of any server. */
final class StatusCall extends ClientCall<ServerReport> {
  StatusCall(long deadline) {
    super(deadline);
  }

  @Override
  ClientRequest.Action action() {
    return new ClientRequest.Status();
  }

  @Override
  boolean isMovable() {
    return true;
  }

  @Override
  int size() {
    return 0;
  }

  @Override
  void succeed(ClientResponse response) {
    future.complete(StatusFormat.read(response.content()));
  }

  @Override
  void fail(ClientResponse response) {
    future.completeExceptionally(new UnavailableException(response.content().toUtf8()));
  }
}
