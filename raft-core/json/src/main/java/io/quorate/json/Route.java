// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.Applied;
import io.quorate.Query;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.model.Bytes;
import io.quorate.transport.netty.RaftClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The node or the client through which a {@link Caller} reaches its service. A timeout of null
 * means theirs.
 *
 * @param <S> type of the state
 */
interface Route<S> {
  CompletableFuture<Applied<Bytes>> propose(
      @Nullable String key, TypedCommand<S, ?> command, @Nullable Duration timeout);

  CompletableFuture<Bytes> query(
      TypedQuery<S, ?> query, ReadConsistency consistency, @Nullable Duration timeout);

  CompletableFuture<Optional<Bytes>> watch(TypedQuery<S, ?> query, Duration timeout);

  record Local<S>(RaftNode<TypedCommand<S, ?>, Bytes> node, TypedStateMachine<S> machine)
      implements Route<S> {
    @Override
    public CompletableFuture<Applied<Bytes>> propose(
        @Nullable String key, TypedCommand<S, ?> command, @Nullable Duration timeout) {
      if (key == null) {
        return timeout == null ? node.propose(command) : node.propose(command, timeout);
      }
      return timeout == null
          ? node.proposeOnce(key, command)
          : node.proposeOnce(key, command, timeout);
    }

    @Override
    public CompletableFuture<Bytes> query(
        TypedQuery<S, ?> query, ReadConsistency consistency, @Nullable Duration timeout) {
      return withCopy(
          query,
          copy -> timeout == null
              ? node.read(() -> machine.answer(copy), consistency)
              : node.read(() -> machine.answer(copy), consistency, timeout));
    }

    @Override
    public CompletableFuture<Optional<Bytes>> watch(TypedQuery<S, ?> query, Duration timeout) {
      return withCopy(query, copy -> node.readWhen(() -> machine.answerIfPresent(copy), timeout));
    }

    /** Asks the query as it would arrive from a remote client, so that both get the same answer. */
    private <T> CompletableFuture<T> withCopy(
        TypedQuery<S, ?> query, Function<TypedQuery<S, ?>, CompletableFuture<T>> ask) {
      TypedService<S> service = machine.service();
      TypedQuery<S, ?> copy;
      try {
        copy = service.settings.hasClients ? service.queries.json.copyOf(query) : query;
      } catch (IllegalArgumentException e) {
        return CompletableFuture.failedFuture(e);
      }
      return ask.apply(copy);
    }
  }

  record Remote<S>(
      RaftClient<TypedCommand<S, ?>, Bytes> client, Query<TypedQuery<S, ?>, Bytes> registered)
      implements Route<S> {
    @Override
    public CompletableFuture<Applied<Bytes>> propose(
        @Nullable String key, TypedCommand<S, ?> command, @Nullable Duration timeout) {
      if (key == null) {
        return timeout == null ? client.propose(command) : client.propose(command, timeout);
      }
      return timeout == null
          ? client.proposeOnce(key, command)
          : client.proposeOnce(key, command, timeout);
    }

    @Override
    public CompletableFuture<Bytes> query(
        TypedQuery<S, ?> query, ReadConsistency consistency, @Nullable Duration timeout) {
      return timeout == null
          ? client.query(registered, query, consistency)
          : client.query(registered, query, consistency, timeout);
    }

    @Override
    public CompletableFuture<Optional<Bytes>> watch(TypedQuery<S, ?> query, Duration timeout) {
      return client.watch(registered, query, timeout);
    }
  }
}
