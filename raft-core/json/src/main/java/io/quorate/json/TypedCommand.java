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
   * <p><b>Check first, and then change the state.</b> A {@link RefusedException} is a result, so an
   * earlier change stays. Any other exception is a bug: the change is undone, the servers vote, and
   * the caller gets a {@link io.quorate.CommandFailedException}. The undo applies recent commands
   * to a copy of the state, which repeats their side effects. It has limits, which
   * {@code docs/use/typed-commands.md} states, so a {@code TestCluster} and a {@code Simulation}
   * report both mistakes.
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
