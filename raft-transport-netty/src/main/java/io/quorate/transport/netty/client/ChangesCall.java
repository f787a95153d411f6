// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.CompactedException;
import io.quorate.client.ChangesFormat;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;

/** A request for the applied commands from an index on. */
public final class ChangesCall<C> extends ClientCall<Changes<C>> {
  private final long from;
  private final Codec<C> commands;

  public ChangesCall(long from, Codec<C> commands, long deadline) {
    super(deadline);
    this.from = from;
    this.commands = commands;
  }

  @Override
  ClientRequest.Action action() {
    return new ClientRequest.ReadChanges(from);
  }

  @Override
  int size() {
    return 0;
  }

  @Override
  void succeed(ClientResponse response) {
    future.complete(
        new Changes<>(ChangesFormat.read(response.content(), commands), response.index()));
  }

  @Override
  void fail(ClientResponse response) {
    future.completeExceptionally(
        response.outcome() == Outcome.COMPACTED
            ? new CompactedException(response.index())
            : new IllegalArgumentException(response.content().toUtf8()));
  }
}
