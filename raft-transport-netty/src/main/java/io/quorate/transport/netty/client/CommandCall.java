// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.OutcomeUnknownException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.session.SessionCommand;
import org.jspecify.annotations.Nullable;

/** A command for the state machine. All attempts have the same session and number. */
public final class CommandCall<R> extends ClientCall<Applied<R>> {
  final Bytes command;
  private final Codec<R> results;

  /** The command in the present session, or null before it has a number. */
  @Nullable
  SessionCommand numbered;

  public CommandCall(Bytes command, Codec<R> results, long deadline) {
    super(deadline);
    this.command = command;
    this.results = results;
  }

  @Override
  ClientRequest.Action action() {
    return new ClientRequest.Propose(requireNonNull(numbered, "the command has no number"));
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
  int size() {
    return command.size();
  }

  @Override
  @SuppressWarnings("NullAway") // The state machine may return null.
  void succeed(ClientResponse response) {
    R result =
        response.outcome() == Outcome.DONE_WITH_NULL ? null : results.decode(response.content());
    future.complete(new Applied<>(result, response.index(), response.term()));
  }

  @Override
  void fail(ClientResponse response) {
    String reason = response.content().toUtf8();
    if (response.outcome() == Outcome.RESULT_LOST) {
      future.completeExceptionally(OutcomeUnknownException.ofLostResult());
    } else if (response.outcome() == Outcome.REFUSED) {
      future.completeExceptionally(
          isUnknown()
              ? new OutcomeUnknownException(reason)
              : CommandFailedException.ofRefusal(reason, null));
    } else {
      future.completeExceptionally(new CommandFailedException(reason, null));
    }
  }
}
