// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

import io.quorate.Codec;
import io.quorate.model.Bytes;

/** A codec that must decode more than it accepts from a client, because logs contain such bytes. */
public interface ExactCodec {
  /** Throws an {@code IllegalArgumentException} if decoding would ignore some of these bytes. */
  void requireExact(Bytes bytes);

  /** Checks and returns the bytes of a new value, whatever the codec is. */
  static Bytes check(Codec<?> codec, Bytes bytes) {
    if (codec instanceof ExactCodec exact) {
      exact.requireExact(bytes);
    }
    return bytes;
  }
}
