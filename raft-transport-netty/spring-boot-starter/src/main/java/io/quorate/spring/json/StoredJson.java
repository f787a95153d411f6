// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.json;

import io.quorate.Codec;
import io.quorate.StateMachine.Capture;
import io.quorate.model.Internal;
import io.quorate.spring.JsonSharing;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;

/**
 * The stored form of one declared type: its codec and its digest.
 *
 * @param <T> the declared type
 */
@Internal
public final class StoredJson<T> {
  final io.quorate.json.format.StoredJson<T> format;

  /** Creates the form of a type, whose type arguments count too. */
  public StoredJson(ResolvableType type) {
    format = SpringFormat.of(type);
  }

  /** Returns the form of {@code raft-json} to which this class delegates. */
  public io.quorate.json.format.StoredJson<T> format() {
    return format;
  }

  /** Returns the codec, which refuses what would lose data, and warns of other changes. */
  public Codec<T> codec() {
    return format.codec();
  }

  /** Returns a codec that refuses the values about which {@link #codec()} warns. */
  public Codec<T> strictCodec() {
    return format.strictCodec();
  }

  /**
   * Decodes like the codec, without keeping the text in memory.
   *
   * @throws IOException only if the stream fails
   */
  public T decode(InputStream json) throws IOException {
    return format.decode(json);
  }

  /** Returns a hash of the values in a state, which is never 0. */
  public long digest(T state) {
    return format.digest(state);
  }

  /**
   * Captures a state, and refuses all sharing.
   *
   * @deprecated Use {@link CheckedSnapshots#capture}.
   */
  @Deprecated
  public Capture capture(T state) {
    return strictSnapshots().capture(state, /* hasDigest= */ true);
  }

  /**
   * Checks the state of an empty log, and returns what its copy lacks, or null.
   *
   * @throws IllegalStateException if no server may start with that copy
   * @deprecated Use {@link CheckedSnapshots#copyOfEmpty}.
   */
  @Deprecated
  public @Nullable String checkEmpty(T state) {
    return strictSnapshots().snapshots.checkEmpty(state);
  }

  private CheckedSnapshots<T> strictSnapshots() {
    return new CheckedSnapshots<>(
        this, JsonSharing.REFUSE, format.type().getRawClass().getName());
  }
}
