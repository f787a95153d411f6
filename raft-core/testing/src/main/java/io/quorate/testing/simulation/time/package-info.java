// SPDX-License-Identifier: Apache-2.0
/**
 * Virtual time: the queue of events, the servers' clocks, and the workers that run on one thread.
 */
@NullMarked
package io.quorate.testing.simulation.time;

import org.jspecify.annotations.NullMarked;
