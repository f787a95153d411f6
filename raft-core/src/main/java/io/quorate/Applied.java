// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.internal.Cursor;

/**
 * The outcome of a successful proposal. A majority of the servers has stored the command, and the
 * state machine has applied it.
 *
 * <p>The index and the term are those of the {@link Entry} that {@link StateMachine#apply} got,
 * also if the library has retried the command. In two cases they belong to a later entry, which is
 * still right for {@link ReadConsistency#after(Applied)}:
 *
 * <ul>
 *   <li>The command repeats an {@linkplain RaftNode#proposeOnce idempotency key}.
 *   <li>A remote client has retried the command, and the server does not know the first entry. That
 *       can happen if it has the result from a snapshot, has seen 64 leaders since, or runs preview
 *       6 or earlier.
 * </ul>
 *
 * <p>So if you use the index as the version of a value, return {@link Entry#index} in the result.
 *
 * @param result result of {@link StateMachine#apply} on the server that proposed the command
 * @param index position of the command in the log
 * @param term term of the leader that accepted the command
 * @param history opaque part of the {@link #cursor}, which names the cluster
 * @param <R> type of the results
 */
public record Applied<R>(R result, long index, long term, String history) {
  /** Creates an outcome whose cursor is a bare index. */
  public Applied(R result, long index, long term) {
    this(result, index, term, "");
  }

  /**
   * Returns the place after this command as text, which any server or client of the cluster
   * understands; see {@link ReadConsistency#after(String)} and {@link RaftNode#changes(String)}.
   */
  public String cursor() {
    return new Cursor(0, index, history, term).toString();
  }
}
