// SPDX-License-Identifier: Apache-2.0
/** The simulated network, which delays, loses, repeats and throttles messages. */
@NullMarked
package io.quorate.testing.simulation.network;

import org.jspecify.annotations.NullMarked;
