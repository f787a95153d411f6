// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static java.util.Objects.requireNonNull;

import io.quorate.StateMachine;
import io.quorate.json.format.StoredState;
import io.quorate.spring.json.StoredJson;
import java.io.IOException;
import java.io.InputStream;
import org.springframework.core.ResolvableType;

/**
 * A state machine whose whole state is one object, which it stores in snapshots with the
 * {@link JsonCodec}. It has the snapshots, the digest and the rules for the state of
 * {@link io.quorate.json.JsonStateMachine}, and logs its warnings under the name of this class.
 *
 * <p>Guide: {@code docs/use/json.md}.
 *
 * @param <S> type of the state
 * @param <C> type of the commands
 * @param <R> type of the results
 */
public abstract class JsonStateMachine<S, C, R> implements StateMachine<C, R> {
  private final StoredState<S> stored;
  private S state;

  /**
   * Begins with a copy of the state of an empty log, and with {@link JsonSharing#WARN}.
   *
   * @throws IllegalArgumentException if the subclass does not name the type of the state, or if
   *     JSON cannot restore this state
   */
  protected JsonStateMachine(S empty) {
    this(empty, JsonSharing.WARN);
  }

  /**
   * Begins with a copy of the state of an empty log.
   *
   * @param sharing what a snapshot does if an object occurs twice in the state
   * @throws IllegalArgumentException if the subclass does not name the type of the state, or if
   *     JSON cannot restore this state
   */
  protected JsonStateMachine(S empty, JsonSharing sharing) {
    requireNonNull(sharing, "sharing");
    ResolvableType type =
        ResolvableType.forClass(JsonStateMachine.class, getClass()).getGeneric(0);
    stored = new StoredState<>(
        new StoredJson<S>(type).format(),
        empty,
        io.quorate.json.JsonSharing.valueOf(sharing.name()),
        getClass());
    state = stored.start(type.toString());
  }

  /** Returns the state. Keep no reference to it or its parts, because a restore replaces it. */
  protected S state() {
    return state;
  }

  /**
   * Returns a hash of all values in the state, like
   * {@link io.quorate.json.JsonStateMachine#digestOfState}. This line switches digests on:
   *
   * <pre>
   * &#64;Override public long digest() { return digestOfState(); }
   * </pre>
   */
  protected long digestOfState() {
    return stored.digest(state);
  }

  @Override
  public Capture snapshot() {
    return stored.capture(state, this);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    stored.restore(in, restored -> state = restored);
  }
}
