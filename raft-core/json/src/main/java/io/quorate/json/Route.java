// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import static io.quorate.ReadConsistency.LINEARIZABLE;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.NotLeaderException;
import io.quorate.OverloadedException;
import io.quorate.Query;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.ReadTimeoutException;
import io.quorate.UnavailableException;
import io.quorate.concurrent.WaitCheck;
import io.quorate.model.Bytes;
import io.quorate.text.FailureReason;
import io.quorate.transport.netty.RaftClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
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

  CompletableFuture<Bytes> list(TypedQuery<S, ?> query, @Nullable Duration timeout);

  CompletableFuture<Optional<Bytes>> events(String cursor, Duration timeout);

  /** Throws if the calling code runs inside a test's cluster, and so cannot wait for it. */
  default void requireMayWait() {}

  /** Returns whether a later request may succeed after this failure. */
  default boolean mayRetry(Throwable failure) {
    return failure instanceof UnavailableException
        || failure instanceof ReadTimeoutException
        || failure instanceof OverloadedException
        || failure instanceof NotLeaderException;
  }

  /** Lets the codec's refusal of a query fail the future, as that of a command does. */
  private static <Q, T> CompletableFuture<T> unlessRefused(
      Supplier<Q> encoding, Function<Q, CompletableFuture<T>> ask) {
    Q encoded;
    try {
      encoded = encoding.get();
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedFuture(e);
    }
    return ask.apply(encoded);
  }

  record Local<S>(RaftNode<TypedCommand<S, ?>, Bytes> node, TypedStateMachine<S> machine)
      implements Route<S> {
    @Override
    public void requireMayWait() {
      if (node instanceof WaitCheck check) {
        check.requireMayWait();
      }
    }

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
      return withCopy(query, copy -> read(() -> machine.answer(copy), consistency, timeout));
    }

    @Override
    public CompletableFuture<Optional<Bytes>> watch(TypedQuery<S, ?> query, Duration timeout) {
      return withCopy(query, copy -> node.readWhen(() -> machine.answerIfPresent(copy), timeout));
    }

    @Override
    public CompletableFuture<Bytes> list(TypedQuery<S, ?> query, @Nullable Duration timeout) {
      return withCopy(query, copy -> read(() -> machine.list(copy), LINEARIZABLE, timeout));
    }

    @Override
    public CompletableFuture<Optional<Bytes>> events(String cursor, Duration timeout) {
      return node.readWhen(() -> machine.events.ring.after(cursor), timeout);
    }

    private CompletableFuture<Bytes> read(
        Supplier<Bytes> query, ReadConsistency consistency, @Nullable Duration timeout) {
      return timeout == null
          ? node.read(query, consistency)
          : node.read(query, consistency, timeout);
    }

    /** Asks the query as it would arrive from a remote client, so that both get the same answer. */
    private <T> CompletableFuture<T> withCopy(
        TypedQuery<S, ?> query, Function<TypedQuery<S, ?>, CompletableFuture<T>> ask) {
      TypedService<S> service = machine.service();
      return unlessRefused(
          () -> service.settings.hasClients ? service.queries.json.copyOf(query) : query, ask);
    }
  }

  record Remote<S>(RaftClient<TypedCommand<S, ?>, Bytes> client, TypedService<S> service)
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
      return ask(service.remoteQuery, query, consistency, timeout);
    }

    @Override
    public CompletableFuture<Bytes> list(TypedQuery<S, ?> query, @Nullable Duration timeout) {
      return ask(service.remoteListing, query, LINEARIZABLE, timeout);
    }

    @Override
    public CompletableFuture<Optional<Bytes>> events(String cursor, Duration timeout) {
      return client.watch(TypedService.EVENTS, cursor, timeout);
    }

    @Override
    public boolean mayRetry(Throwable failure) {
      return !client.isClosed()
          && RaftException.reasonOf(failure) != FailureReason.OTHER_CLUSTER
          && Route.super.mayRetry(failure);
    }

    private CompletableFuture<Bytes> ask(
        Query<TypedQuery<S, ?>, Bytes> registered,
        TypedQuery<S, ?> query,
        ReadConsistency consistency,
        @Nullable Duration timeout) {
      return unlessRefused(
          () -> registered.question().encode(query),
          bytes -> timeout == null
              ? client.query(forBytes(registered), bytes, consistency)
              : client.query(forBytes(registered), bytes, consistency, timeout));
    }

    @Override
    public CompletableFuture<Optional<Bytes>> watch(TypedQuery<S, ?> query, Duration timeout) {
      return unlessRefused(
          () -> service.remoteQuery.question().encode(query),
          bytes -> client.watch(forBytes(service.remoteQuery), bytes, timeout));
    }

    private static Query<Bytes, Bytes> forBytes(Query<?, Bytes> registered) {
      return new Query<>(registered.name(), Codec.bytes(), registered.answer());
    }
  }
}
