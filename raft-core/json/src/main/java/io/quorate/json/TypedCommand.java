// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import org.jspecify.annotations.Nullable;

/**
 * A command of a {@link TypedService}: a record that changes the state, and names its result. The
 * names of the record and of its components are a stored format; see {@link JsonCodec}.
 *
 * @param <S> type of the state
 * @param <R> type of the result, or {@code Void}
 */
public interface TypedCommand<S, R extends @Nullable Object> {
  /**
   * Changes the state, on every server and again after a restart. So the method must be
   * deterministic, as {@link io.quorate.StateMachine} describes.
   *
   * <p>The call is a transaction: if it throws, it has no effect. A {@link RefusedException}
   * reaches the caller. Any other exception is a bug, on which the servers vote, and the caller
   * gets a {@link io.quorate.CommandFailedException}. So it does if the command stores what a
   * restore would change, if it changes a part of a record that lies in two places, or if JSON
   * cannot carry its result.
   *
   * <p>Afterwards, the state has tracked copies of the collections that the command has stored, and
   * a copy of a record in each further place. So keep no reference to them outside the state.
   *
   * @return the result, which is encoded at once. So it may be a part of the state.
   */
  R apply(S state, CommandContext context);

  /**
   * Throws an exception if this command is malformed, which keeps it out of the log. The caller
   * gets a {@link io.quorate.CommandFailedException}. Unlike the record's constructor, this method
   * does not run for the commands in the log, so a later release may make it stricter.
   */
  default void validate() {}
}
