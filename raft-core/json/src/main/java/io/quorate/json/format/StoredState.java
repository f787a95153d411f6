// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.StateMachine;
import io.quorate.StateMachine.Capture;
import io.quorate.json.JsonSharing;
import io.quorate.runtime.hook.Rules;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The start, the digest, the snapshots and the restores of a state machine whose state is one
 * object. The state machine keeps that object in its field {@code state}, where the test tools read
 * it.
 *
 * @param <S> type of the state
 */
public final class StoredState<S> {
  /** Size of a snapshot from which a restore first drops the old state. */
  private static final int LARGE_BYTES = 1 << 20;

  private final StoredJson<S> json;

  /** The snapshots that read the state itself. */
  public final CheckedSnapshots<S> snapshots;

  private final S empty;

  /** Whether the digest is required, or null while that is unknown. */
  private @Nullable Boolean hasDigest;

  /**
   * Creates the stored state of a state machine.
   *
   * @param empty the state of an empty log
   * @throws IllegalArgumentException if the type of the state is {@code Object}
   */
  public StoredState(StoredJson<S> json, S empty, JsonSharing sharing, Class<?> machine) {
    if (json.type().isJavaLangObject()) {
      throw new IllegalArgumentException(machine.getName() + " must name the type of its state");
    }
    this.json = json;
    this.empty = empty;
    snapshots = new CheckedSnapshots<>(json, sharing, machine.getName());
  }

  /**
   * Returns the state with which a server starts, or null if there is none.
   *
   * @param problems gets each thing that a restore would change in the empty state
   */
  public @Nullable S start(Consumer<String> problems) {
    return snapshots.copyOfEmpty(empty, problems);
  }

  /** Returns the JSON of a state that has been checked. */
  public byte[] write(S state) {
    try {
      return json.write(state);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the typed state that this JSON has. */
  public S read(byte[] bytes, Rules rules) {
    try {
      return json.decode(new ByteArrayInputStream(bytes), rules);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the digest of a state, and its size.
   *
   * @param isRequired whether a snapshot must fail if its restore would have another digest
   */
  public Measure measure(S state, boolean isRequired) {
    hasDigest = isRequired || Boolean.TRUE.equals(hasDigest);
    return json.measure(state, Reading.DIRECT);
  }

  /** Captures the state of a state machine. */
  public Capture capture(S state, StateMachine<?, ?> machine) {
    return snapshots.capture(state, usesDigest(machine));
  }

  /** The first snapshot can come before the first digest. */
  private boolean usesDigest(StateMachine<?, ?> machine) {
    if (hasDigest == null) {
      hasDigest = false;
      try {
        var _ = machine.digest();
      } catch (RuntimeException _) {
        // The server logs this failure when it takes a digest itself.
      }
    }
    return hasDigest;
  }

  /**
   * Reads a snapshot.
   *
   * @param rules the rules of a typed state, or null for plain collections
   * @param drop gets the empty state before a large snapshot is read, so that the heap need not
   *     hold both states. A failure stops the server, so nothing uses what it leaves.
   */
  public S restore(InputStream in, @Nullable Rules rules, Consumer<S> drop) throws IOException {
    byte[] start = in.readNBytes(LARGE_BYTES);
    if (start.length < LARGE_BYTES) {
      return json.decode(new ByteArrayInputStream(start), rules);
    }
    drop.accept(empty);
    PushbackInputStream whole = new PushbackInputStream(in, start.length);
    whole.unread(start);
    return json.decode(whole, rules);
  }
}
