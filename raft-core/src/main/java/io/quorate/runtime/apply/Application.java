// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.Codec;
import io.quorate.StateMachine;
import io.quorate.runtime.context.KeySettings;
import org.jspecify.annotations.Nullable;

/**
 * The code of the application that a node calls.
 *
 * @param clients rights of remote clients, or null if they have none
 * @param keys settings of the idempotency keys, or null if this server takes none
 */
public record Application<C, R>(
    StateMachine<C, R> stateMachine,
    Codec<C> codec,
    @Nullable ClientAccess<R> clients,
    @Nullable KeySettings<R> keys) {
  /** Returns whether the node is a witness, which has no state machine. */
  public boolean isWitness() {
    return stateMachine instanceof NoStateMachine;
  }
}
