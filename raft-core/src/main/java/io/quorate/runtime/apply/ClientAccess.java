// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.session.SessionLimits;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The rights of remote clients to a state machine.
 *
 * @param results format of the results, which sessions keep for repeated commands
 * @param queries functions that answer the questions of clients, by their names
 * @param changes whether clients may read all commands
 * @param sessions limits for the sessions of clients
 */
public record ClientAccess<R>(
    Codec<R> results,
    Map<String, UnaryOperator<Bytes>> queries,
    boolean changes,
    SessionLimits sessions) {
  public ClientAccess {
    queries = Map.copyOf(queries);
  }

  /** Creates the rights of clients whose sessions have the limits that {@code RaftClient} knows. */
  public ClientAccess(
      Codec<R> results, Map<String, UnaryOperator<Bytes>> queries, boolean changes) {
    this(results, queries, changes, SessionLimits.CLIENTS);
  }
}
