// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.hook;

import java.util.function.LongSupplier;

/**
 * The digest of a state as it was at one moment, which another thread computes while commands go
 * on.
 */
public interface FrozenDigest extends LongSupplier, AutoCloseable {
  /**
   * Computes the digest, and releases the state. Returns {@code NO_DIGEST} if that was released
   * before.
   */
  @Override
  long getAsLong();

  /** Releases the state. Any thread may call this at any time. */
  @Override
  void close();
}
