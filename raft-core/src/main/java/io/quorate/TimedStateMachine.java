// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A state machine with timers, such as the expiry of a reservation. Keep the deadlines in the state
 * and in its snapshots:
 *
 * <pre>{@code
 * public Instant nextDeadline() {
 *   return expiries.isEmpty() ? null : expiries.first().time();
 * }
 *
 * public void onTime(Instant now) {
 *   while (!expiries.isEmpty() && !expiries.first().time().isAfter(now)) {
 *     seats.remove(expiries.pollFirst().seat());
 *   }
 * }
 * }</pre>
 *
 * <p>Guide: {@code docs/use/timers.md}.
 *
 * <p>All servers call {@link #onTime} at the same place in the log: before the first entry whose
 * {@linkplain Entry#time time} has reached the deadline. So no command sees what has expired. If no
 * command comes, the leader appends an empty entry. A timer is never early, but without a leader it
 * is late.
 *
 * <p>A state on disk must also be a {@link DurableStateMachine}. {@link #onTime} is then a part of
 * a batch.
 *
 * <h2>Corner cases</h2>
 *
 * A {@code DurableStateMachine} gets {@code onTime} until nothing is due, because it may get the
 * same entry again after a restart. A state in memory gets no further call once its deadline stays,
 * or an existing log would lead to another state.
 *
 * <p>A database commits the timers before a command that fails, under the position before that
 * command. They do not run again, because nothing is due. But that state has another digest, so a
 * database with timers compares none at the position where it starts or restores.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 */
public interface TimedStateMachine<C, R> extends StateMachine<C, R> {
  /**
   * Returns the earliest time at which {@link #onTime} has something to do, or null. The answer
   * must follow from the state alone. The library asks after each command, so this must be fast. An
   * exception stops the server.
   */
  @Nullable
  Instant nextDeadline();

  /**
   * Does everything that is due. Like {@link #apply}, this must be deterministic. The library calls
   * it again at once if the deadline has moved on and is still due.
   *
   * <p>A {@link DurableStateMachine} is called again until nothing is due, so it may do the work in
   * parts. The server stops after 100,000 calls in a row that do not move the deadline on.
   *
   * <p>An exception stops the server, because no caller could receive it. After a restart, the
   * server calls this method again.
   *
   * @param now time of the next entry, which is not before {@link #nextDeadline}
   */
  void onTime(Instant now);
}
