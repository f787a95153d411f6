// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import io.quorate.testing.history.Action;
import io.quorate.testing.history.Outcome;
import io.quorate.testing.history.SequentialModel;
import java.util.Optional;

/**
 * Model of a lock and of a counter that only its holder may increment. Each token is higher than
 * all before it, and a token is accepted only until it is released, refused or succeeded by
 * another. A lease may end at any time. A history file has no operations for locks, so the model
 * uses these:
 *
 * <ul>
 *   <li>{@code read} tries to lock. The answer is the token, or 0.
 *   <li>{@code add TOKEN} increments the counter with a token. The answer is the new count, or 0 if
 *       the token was refused.
 *   <li>{@code cas [TOKEN, 0]} unlocks. The answer tells whether the lock was still held.
 * </ul>
 */
record LockModel() implements SequentialModel<LockModel.State> {
  /**
   * The state of a lock.
   *
   * @param token the highest token that a client has got
   * @param mayBeHeld whether nothing has shown that this token has ended
   * @param count number of accepted increments
   */
  record State(long token, boolean mayBeHeld, long count) {
    private boolean accepts(Object fence) {
      return mayBeHeld && fence.equals(token);
    }

    private State ended() {
      return new State(token, false, count);
    }
  }

  @Override
  public State initialState() {
    return new State(0, false, 0);
  }

  @Override
  public Optional<State> step(State state, Object input, Outcome outcome) {
    if (input instanceof Action.Read) {
      return lock(state, outcome);
    } else if (input instanceof Action.Add add) {
      return increment(state, add.delta(), outcome);
    } else if (input instanceof Action.CompareAndSet cas && cas.expected() instanceof Long token) {
      // A holder gives up before its lease ends, so a loss says nothing about the servers.
      return outcome.allows(false)
          ? Optional.of(state)
          : Optional.of(state.ended()).filter(next -> state.accepts(token));
    }
    throw new IllegalArgumentException("a lock does not support " + input);
  }

  /** Ignores a token that no client has learned, because nobody can use it. */
  private static Optional<State> lock(State state, Outcome outcome) {
    if (outcome instanceof Outcome.Answered answered
        && answered.answer() instanceof Long token
        && token != 0) {
      return Optional.of(new State(token, true, state.count)).filter(next -> token > state.token);
    }
    return Optional.of(state);
  }

  private static Optional<State> increment(State state, long token, Outcome outcome) {
    if (state.accepts(token) && outcome.allows(state.count + 1)) {
      return Optional.of(new State(token, true, state.count + 1));
    }
    return outcome.allows(0L)
        ? Optional.of(state.accepts(token) ? state.ended() : state)
        : Optional.empty();
  }
}
