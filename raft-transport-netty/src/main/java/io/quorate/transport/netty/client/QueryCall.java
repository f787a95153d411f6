// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Codec;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;

/** A question to the state machine. */
public final class QueryCall<A> extends ClientCall<A> {
  private final ClientRequest.Ask ask;
  private final Codec<A> answers;

  public QueryCall(ClientRequest.Ask ask, Codec<A> answers, long deadline) {
    super(deadline);
    this.ask = ask;
    this.answers = answers;
  }

  @Override
  ClientRequest.Action action() {
    return ask;
  }

  @Override
  int size() {
    return ask.question().size();
  }

  @Override
  void succeed(ClientResponse response) {
    future.complete(answers.decode(response.content()));
  }

  @Override
  void fail(ClientResponse response) {
    future.completeExceptionally(new IllegalArgumentException(
        "the query " + ask.query() + " failed: " + response.content().toUtf8()));
  }
}
