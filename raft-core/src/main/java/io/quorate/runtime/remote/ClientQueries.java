// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import io.quorate.ReadConsistency;
import io.quorate.ReadTimeoutException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Ask;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.CursorField;
import io.quorate.client.Preview10Texts;
import io.quorate.concurrent.RequestFuture;
import io.quorate.model.Bytes;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.apply.ClientAccess;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.FailureReason;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Runs the named queries and watches of remote clients. */
record ClientQueries(ServedNode<?, ?> node, ClientAccess<?> rights, Workers workers) {
  private static final ClientResponse NOT_YET =
      new ClientResponse(Outcome.DONE_WITH_NULL, 0, 0, Bytes.EMPTY);

  CompletableFuture<ClientResponse> ask(ClientRequest request, Ask ask, Duration timeout) {
    UnaryOperator<Bytes> query = rights.queries().get(ask.query());
    if (query == null) {
      return refuse("query", rights.queries(), ask);
    }
    boolean wantsCursor = CursorField.isWantedBy(request);
    Executor executor = rights.executors().get(ask.query());
    return node.admission()
        .read(
            () -> {
              // On an executor, the query may see entries that are applied while it runs.
              Bytes answer = query.apply(ask.question());
              long index = node.stateIndex().getAsLong();
              ClientResponse done = new ClientResponse(Outcome.DONE, index, 0, answer);
              return wantsCursor
                  ? CursorField.addTo(
                      done, node.core().history().cursorAt(index).toString())
                  : done;
            },
            consistencyOf(request, ask),
            timeout,
            executor);
  }

  private static ReadConsistency consistencyOf(ClientRequest request, Ask ask) {
    if (ask.consistency() instanceof ReadConsistency.AtLeast atLeast) {
      Cursor cursor = CursorField.in(request.fields(), 0);
      return new ReadConsistency.AtLeast(
          atLeast.index(), cursor.index() == 0 ? "" : cursor.toString());
    }
    return ask.consistency();
  }

  /** Looks once within the timeout, and then waits for the rest of the given time. */
  CompletableFuture<ClientResponse> watch(Ask ask, Duration timeout, Duration wait) {
    long end = workers.nanoTime() + wait.toNanos();
    Function<Bytes, Optional<Bytes>> watch = rights.watches().get(ask.query());
    if (watch == null) {
      return refuse("watch", rights.watches(), ask);
    }
    Supplier<Optional<ClientResponse>> condition = () ->
        watch.apply(ask.question()).map(answer -> new ClientResponse(Outcome.DONE, 0, 0, answer));
    return node.admission()
        .read(condition, ask.consistency(), timeout)
        .thenCompose(first -> {
          long rest = end - workers.nanoTime();
          return first.isPresent() || rest <= 0
              ? CompletableFuture.completedFuture(first)
              : waitFor(condition, Duration.ofNanos(rest));
        })
        .thenApply(answer -> answer.orElse(NOT_YET));
  }

  private <T> CompletableFuture<Optional<T>> waitFor(
      Supplier<Optional<T>> condition, Duration wait) {
    return node.watches()
        .watch(condition, ReadConsistency.LOCAL, wait)
        .exceptionallyCompose(failure -> failure instanceof ReadTimeoutException
            ? CompletableFuture.completedFuture(Optional.empty())
            : RequestFuture.failed(failure));
  }

  private static CompletableFuture<ClientResponse> refuse(
      String kind, Map<String, ?> known, Ask ask) {
    return Responses.refuse(
        FailureReason.UNKNOWN_QUERY,
        Preview10Texts.UNKNOWN_NAME + kind + " \"" + ask.query() + "\", but only "
            + known.keySet());
  }
}
