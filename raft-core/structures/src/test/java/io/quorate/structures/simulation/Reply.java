// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.simulation;

import io.quorate.structures.state.Result;

/** A result, with the latest entry time that the state machine had seen, in milliseconds. */
record Reply(long time, Result result) {}
