// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.Objects.requireNonNull;

import io.quorate.Applied;
import io.quorate.Query;
import io.quorate.ReadConsistency;
import io.quorate.client.ClientRequest;
import io.quorate.client.ExpectedMachine;
import io.quorate.client.ExpectedMachine.StandingWatch;
import io.quorate.structures.request.Group;
import io.quorate.structures.request.ThreadScheduler;
import io.quorate.structures.session.Session;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.transport.netty.RaftClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The entry to the {@link Structures} of a cluster from a process outside it:
 *
 * <pre>{@code
 * Structures structures = RemoteStructures.connect("orders",
 *     client -> client.servers("10.0.0.1:7100", "10.0.0.2:7100").group(1));
 * }</pre>
 *
 * <p>The servers must allow it with {@link Structures.Builder#clients}. Only this class needs the
 * artifact {@code raft-transport-netty}.
 */
// The transport is optional, and "requires transitive" would make all users compile with it.
@SuppressWarnings("exports")
public final class RemoteStructures {
  /** As many as a client has places for watches. */
  static final int MAX_LISTENERS = 2048;

  private static final Question HARMLESS = new Question.CounterValue("-");

  private static final ExpectedMachine<Result> RESULTS = new ExpectedMachine<>(
      Formats.RESULTS,
      new ClientRequest.Ask(
          Formats.READ.name(), ReadConsistency.LOCAL, Formats.READ.question().encode(HARMLESS)),
      "does not run the structures: give the client their group, such as .group(1)");

  private static final Query<Question.Watch, Result> STANDING_WATCH = standingQuery(false);
  private static final Query<Question.Watch, Result> RESERVED_WATCH = standingQuery(true);

  private RemoteStructures() {}

  private static Query<Question.Watch, Result> standingQuery(boolean isReserved) {
    return new Query<>(
        Formats.WATCH.name(),
        Formats.WATCH.question(),
        new StandingWatch<>(Formats.WATCH.answer(), isReserved));
  }

  /**
   * Returns the structures of a cluster, with a lease of 15 s. Does not wait for a connection.
   *
   * <p>The default is group 0, which suits structures on a node of their own. If the group runs
   * another state machine, calls fail with an {@link IllegalArgumentException}, and that state
   * machine gets no command.
   *
   * @param clusterId name of the cluster
   * @param client sets the servers and the group of the structures, and TLS and the timeout if
   *     necessary
   */
  public static Structures connect(String clusterId, Consumer<RaftClient.Builder<?, ?>> client) {
    return connect(clusterId, Structures.DEFAULT_LEASE, client);
  }

  /** Returns the structures of a cluster, with this {@linkplain Structures.Builder#lease lease}. */
  public static Structures connect(
      String clusterId, Duration lease, Consumer<RaftClient.Builder<?, ?>> client) {
    Structures.requireLease(lease);
    RaftClient.Builder<Command, Result> builder =
        RaftClient.builder(clusterId, Formats.COMMANDS, RESULTS);
    requireNonNull(client, "client").accept(builder);
    ThreadScheduler scheduler = new ThreadScheduler();
    try {
      return new Structures(new Session(new ClientGroup(builder.build()), scheduler, lease), null);
    } catch (Throwable e) {
      scheduler.close();
      throw e;
    }
  }

  private record ClientGroup(RaftClient<Command, Result> client) implements Group {
    @Override
    public CompletableFuture<Applied<Result>> propose(Command command) {
      return client.propose(command);
    }

    @Override
    public CompletableFuture<Result> read(Question question) {
      return client.query(Formats.READ, question);
    }

    @Override
    public CompletableFuture<Optional<Result>> watch(Question.Watch watch, Duration timeout) {
      return client.watch(Formats.WATCH, watch, timeout);
    }

    @Override
    public CompletableFuture<Optional<Result>> standingWatch(
        Question.Watch watch, Duration timeout) {
      return client.watch(STANDING_WATCH, watch, timeout);
    }

    @Override
    public CompletableFuture<Optional<Result>> reservedWatch(
        Question.Watch watch, Duration timeout) {
      return client.watch(RESERVED_WATCH, watch, timeout);
    }

    /** Derives the future from a harmless read, which also opens the connection early. */
    @Override
    public CompletableFuture<?> neverCompleted() {
      return read(HARMLESS).newIncompleteFuture();
    }

    @Override
    public int maxListeners() {
      return MAX_LISTENERS;
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
