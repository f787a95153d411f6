// SPDX-License-Identifier: Apache-2.0
/**
 * Meters for commands, syncs, elections and snapshots, and the events for the Flight Recorder.
 *
 * <p>The thread that does the work updates its meter, and any thread may read it. May use
 * {@code context}, {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.metrics;

import org.jspecify.annotations.NullMarked;
