// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import org.jspecify.annotations.Nullable;

/**
 * A query of a {@link TypedService}: a record that reads the state, and names its result.
 *
 * @param <S> type of the state
 * @param <R> type of the result
 */
public interface TypedQuery<S, R extends @Nullable Object> {
  /**
   * Reads the state on one server, on the thread that applies commands. The method may throw a
   * {@link RefusedException}.
   *
   * <p>If it may have changed anything stored, all its writes are taken back. Otherwise those to
   * {@code transient} fields stay, so that it can fill a cache.
   *
   * @return the result, which is encoded at once. So it may be a part of the state.
   */
  R answer(S state);
}
