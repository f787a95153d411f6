// SPDX-License-Identifier: Apache-2.0
/**
 * Commands, results and states as JSON that stays readable across releases of an application. Start
 * at {@link io.quorate.json.TypedService}. A state machine with its own dispatch uses
 * {@link io.quorate.json.JsonCodec} and {@link io.quorate.json.JsonStateMachine}.
 *
 * <p>On the module path, open the packages of the stored classes to
 * {@code com.fasterxml.jackson.databind}.
 */
@NullMarked
package io.quorate.json;

import org.jspecify.annotations.NullMarked;
