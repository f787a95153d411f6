// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ClientSession;
import io.quorate.client.CursorField;
import io.quorate.client.RetriedCommand;
import io.quorate.model.Bytes;
import io.quorate.wire.Fields;

/** A command for the state machine. */
public final class CommandCall<R> extends ClientCall<Applied<R>> implements ClientSession.Call {
  final long madeAt = System.nanoTime();

  /** The history of the result, unless the response names another. */
  String history = "";

  private final RetriedCommand command;
  private final Codec<R> results;

  public CommandCall(Bytes command, Codec<R> results, long deadline) {
    super(deadline);
    this.command = new RetriedCommand(command, retries);
    this.results = results;
  }

  @Override
  public RetriedCommand command() {
    return command;
  }

  @Override
  public boolean isAbandoned() {
    return future.isDone() || isOver();
  }

  @Override
  public long deadline() {
    return deadline;
  }

  @Override
  ClientRequest.Action action() {
    return command.action();
  }

  @Override
  Fields fields() {
    return command.fields();
  }

  @Override
  boolean isWrite() {
    return true;
  }

  @Override
  void refuse(String reason) {
    future.completeExceptionally(CommandFailedException.ofRefusal(reason, null));
  }

  @Override
  boolean needsQuorum() {
    return true;
  }

  @Override
  boolean isMovable() {
    return true;
  }

  @Override
  int size() {
    return command.size();
  }

  @Override
  @SuppressWarnings("NullAway") // The state machine may return null.
  void succeed(ClientResponse response) {
    R result =
        response.outcome() == Outcome.DONE_WITH_NULL ? null : results.decode(response.content());
    String forked = CursorField.in(response.fields(), 0).history();
    future.complete(new Applied<>(
        result, response.index(), response.term(), forked.isEmpty() ? history : forked));
  }

  @Override
  void fail(ClientResponse response) {
    future.completeExceptionally(command.failure(response));
  }
}
