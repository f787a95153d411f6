// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The limits of the idempotency keys of a group. An extension entry contains them, because all
 * servers must forget a key at the same entry. A command with a key is refused before the first
 * such entry.
 *
 * <pre>
 *   kind of the extension: 1 (4)  time in milliseconds (8)  number of keys (4)
 * </pre>
 */
public record KeyLimits(long keepMillis, int maxKeys) {
  private static final int KIND = 1;
  static final int BYTES = 2 * Integer.BYTES + Long.BYTES;

  /** Returns the payload of the extension entry. */
  public Bytes toBytes() {
    return Bytes.wrap(ByteBuffer.allocate(BYTES)
        .putInt(KIND)
        .putLong(keepMillis)
        .putInt(maxKeys)
        .array());
  }

  /** Returns the limits in an extension entry, or null if it has another kind. */
  public static @Nullable KeyLimits in(Bytes payload) {
    return payload.size() == BYTES ? readFrom(payload.asByteBuffer()) : null;
  }

  static @Nullable KeyLimits readFrom(ByteBuffer source) {
    return source.getInt() == KIND ? new KeyLimits(source.getLong(), source.getInt()) : null;
  }
}
