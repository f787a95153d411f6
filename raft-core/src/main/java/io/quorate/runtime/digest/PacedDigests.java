// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.digest;

/**
 * A state machine whose {@code digest()} skips most calls, because its state is large. The digest
 * at a stop and its comparison in the next replay must not be skipped, or a release that rewrites
 * history would become ready.
 */
public interface PacedDigests {
  /** Returns what {@code digest()} would return if it skipped no call. */
  long unpacedDigest();
}
