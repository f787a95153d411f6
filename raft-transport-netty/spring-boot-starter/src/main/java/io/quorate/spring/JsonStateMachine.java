// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static java.util.Objects.requireNonNull;

import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.spring.json.CheckedSnapshots;
import io.quorate.spring.json.StoredJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;

/**
 * A state machine whose whole state is one object, which it stores in snapshots with the
 * {@link JsonCodec}. Commands wait while the state is encoded, so this fits a state of some
 * megabytes.
 *
 * <p>JSON keeps neither the identity of objects nor comparators. So never change an object that
 * occurs twice in the state (see {@link JsonSharing}), and sort collections by their natural order.
 * A restore creates the declared types, so declare a {@code TreeSet} as such, and no value as
 * {@code Object}. A snapshot fails, and names the field, if a restore would give another state. The
 * server then keeps its log. The rules are in {@code docs/use/json.md}.
 *
 * @param <S> type of the state
 * @param <C> type of the commands
 * @param <R> type of the results
 */
public abstract class JsonStateMachine<S, C, R> implements StateMachine<C, R> {
  /** Size of a snapshot from which a restore first drops the old state. */
  private static final int LARGE_BYTES = 1 << 20;

  private final StoredJson<S> json;
  private final CheckedSnapshots<S> snapshots;
  private final S empty;
  private S state;

  /** Whether {@link #digestOfState} is in use, or null while that is unknown. */
  private @Nullable Boolean hasDigest;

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
    if (type.toClass() == Object.class) {
      throw new IllegalArgumentException(getClass().getName() + " must name the type of its state");
    }
    this.empty = empty;
    json = new StoredJson<>(type);
    snapshots = new CheckedSnapshots<>(json, sharing, getClass().getName());
    try {
      state = snapshots.copyOfEmpty(empty);
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("JSON cannot restore " + type + ": " + e.getMessage(), e);
    }
  }

  /** Returns the state. Keep no reference to it or its parts, because a restore replaces it. */
  protected S state() {
    return state;
  }

  /**
   * Returns a hash of all values in the state. This line switches digests on:
   *
   * <pre>
   * &#64;Override public long digest() { return digestOfState(); }
   * </pre>
   *
   * <p>The hash ignores the order of sets and maps, and fields that are null, 0, false or empty. So
   * a release with a new field has the old digest until it uses the field. A server visits the
   * whole state once for each second in which commands were applied, also when it replays its log.
   */
  protected long digestOfState() {
    hasDigest = true;
    return json.digest(state);
  }

  @Override
  public Capture snapshot() {
    return snapshots.capture(state, usesDigestOfState());
  }

  /** The first snapshot can come before the first digest. */
  private boolean usesDigestOfState() {
    if (hasDigest == null) {
      hasDigest = false;
      try {
        long unused = digest();
      } catch (RuntimeException ignored) {
        // The server logs this failure when it takes a digest itself.
      }
    }
    return hasDigest;
  }

  @Override
  public void restore(InputStream in) throws IOException {
    byte[] start = in.readNBytes(LARGE_BYTES);
    if (start.length < LARGE_BYTES) {
      state = json.codec().decode(Bytes.wrap(start));
      return;
    }
    // The heap need not hold both states. A failure stops the server, so nothing changes this one.
    state = empty;
    PushbackInputStream whole = new PushbackInputStream(in, start.length);
    whole.unread(start);
    state = json.decode(whole);
  }
}
