// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.HistoryReplacedException;
import io.quorate.ReadConsistency;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.CursorField;
import io.quorate.client.ReasonField;
import io.quorate.text.QueryException;
import io.quorate.wire.Fields;
import java.util.function.Function;

/** A question to the state machine. */
public final class QueryCall<A> extends ClientCall<A> {
  private final ClientRequest.Ask ask;
  private final Fields fields;
  private final Function<ClientResponse, A> answers;

  /** Index of the latest command of this client that had completed when the query began, or 0. */
  long ownWrite;

  public QueryCall(
      ClientRequest.Ask ask,
      boolean wantsCursor,
      Function<ClientResponse, A> answers,
      long deadline) {
    super(deadline);
    this.ask = ask;
    this.fields = CursorField.of(
        ask.consistency() instanceof ReadConsistency.AtLeast atLeast ? atLeast.cursor() : "",
        wantsCursor);
    this.answers = answers;
  }

  @Override
  ClientRequest.Action action() {
    return ask;
  }

  @Override
  Fields fields() {
    return fields;
  }

  /**
   * Returns the request of a client that hedges. A server has applied the commands that it has
   * confirmed, so even a stale read sees them there. But any server may get the query, and the
   * preferred one changes too. So each must wait, or the client would miss its own writes.
   */
  ClientRequest.Action actionAfterOwnWrite() {
    return mayMissOwnWrite()
        ? new ClientRequest.Ask(ask.query(), ReadConsistency.atLeast(ownWrite), ask.question())
        : ask;
  }

  /** Returns whether the consistency that the caller has chosen allows a state before the write. */
  boolean mayMissOwnWrite() {
    ReadConsistency asked = ask.consistency();
    return asked instanceof ReadConsistency.AtLeast atLeast
        ? atLeast.index() < ownWrite
        : asked instanceof ReadConsistency.Local && ownWrite > 0;
  }

  @Override
  boolean needsQuorum() {
    return ask.consistency().equals(ReadConsistency.LINEARIZABLE);
  }

  @Override
  boolean isMovable() {
    return true;
  }

  @Override
  int size() {
    return ask.question().size();
  }

  @Override
  void succeed(ClientResponse response) {
    future.complete(answers.apply(response));
  }

  @Override
  void fail(ClientResponse response) {
    String text = response.content().toUtf8();
    future.completeExceptionally(
        response.outcome() == Outcome.COMPACTED && !text.isEmpty()
            ? new HistoryReplacedException(text, response.index())
            : new QueryException(
                ReasonField.in(response), "the query " + ask.query() + " failed: " + text));
  }
}
