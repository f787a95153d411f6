// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import com.fasterxml.jackson.databind.ObjectWriter;
import io.quorate.Codec;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.io.InputStream;
import org.springframework.core.ResolvableType;

/**
 * A state machine whose whole state is one object, which it stores in snapshots with the
 * {@link JsonCodec}. Commands wait while the state is encoded, so this fits a state of some
 * megabytes.
 *
 * <p>JSON keeps neither the identity of objects nor comparators. So let no mutable object occur
 * twice in the state, and sort collections by their natural order. A restore creates the declared
 * types, so declare a {@code TreeSet} as such, and no value as {@code Object}. A snapshot fails if
 * a restore would lose the sorting of a collection or the class of an object.
 *
 * @param <S> type of the state
 * @param <C> type of the commands
 * @param <R> type of the results
 */
public abstract class JsonStateMachine<S, C, R> implements StateMachine<C, R> {
  private final Codec<S> codec;
  private final ObjectWriter writer;
  private S state;

  /**
   * Begins with the state of an empty log.
   *
   * @throws IllegalArgumentException if the subclass does not name the type of the state, or if
   *     JSON cannot restore this state
   */
  protected JsonStateMachine(S empty) {
    ResolvableType type =
        ResolvableType.forClass(JsonStateMachine.class, getClass()).getGeneric(0);
    if (type.toClass() == Object.class) {
      throw new IllegalArgumentException(getClass().getName() + " must name the type of its state");
    }
    codec = JsonCodec.of(type);
    writer = JsonCodec.writer(type);
    try {
      state = checkedCopy(new CountedJson(writer, empty));
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("JSON cannot restore " + type + ": " + e.getMessage(), e);
    }
  }

  /** Returns the state. Keep no reference to it or its parts, because a restore replaces it. */
  protected S state() {
    return state;
  }

  @Override
  public Capture snapshot() {
    CountedJson json = new CountedJson(writer, state);
    return out -> {
      // The library deletes the log behind a snapshot, so one that cannot be read must fail now.
      var unused = checkedCopy(json);
      out.write(json.bytes());
    };
  }

  private S checkedCopy(CountedJson json) {
    S copy = codec.decode(Bytes.wrap(json.bytes()));
    json.requireKeptBy(new CountedJson(writer, copy));
    return copy;
  }

  @Override
  public void restore(InputStream in) throws IOException {
    state = codec.decode(Bytes.wrap(in.readAllBytes()));
  }
}
