// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.digest;

import io.quorate.runtime.hook.StateMachineHooks;

/**
 * A state machine whose {@code digest()} skips most calls, because its state is large. The digest
 * at a stop and its comparison in the next replay must not be skipped, or a release that rewrites
 * history would become ready.
 *
 * <p>This is a class, so that the method need not be public in an exported type.
 */
public abstract class PacedDigests extends StateMachineHooks {
  /** Creates the base of a state machine. */
  protected PacedDigests() {}

  /** Returns what {@code digest()} would return if it skipped no call. */
  protected abstract long unpacedDigest();
}
