// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.session.SessionLimits;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The rights of remote clients to a state machine.
 *
 * @param results format of the results, which sessions keep for repeated commands
 * @param queries functions that answer the questions of clients, by their names
 * @param executors executors of the queries that run beside the applier, by their names
 * @param changes whether clients may read all commands
 * @param sessions limits for the sessions of clients
 * @param watches conditions for which clients can wait, by their names
 */
public record ClientAccess<R>(
    Codec<R> results,
    Map<String, UnaryOperator<Bytes>> queries,
    Map<String, Executor> executors,
    boolean changes,
    SessionLimits sessions,
    Map<String, Function<Bytes, Optional<Bytes>>> watches) {
  public ClientAccess {
    queries = Map.copyOf(queries);
    executors = Map.copyOf(executors);
    watches = Map.copyOf(watches);
  }

  /** Creates the rights of clients whose sessions have the limits that {@code RaftClient} knows. */
  public ClientAccess(
      Codec<R> results,
      Map<String, UnaryOperator<Bytes>> queries,
      Map<String, Executor> executors,
      boolean changes,
      Map<String, Function<Bytes, Optional<Bytes>>> watches) {
    this(results, queries, executors, changes, SessionLimits.CLIENTS, watches);
  }
}
