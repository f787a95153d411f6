// SPDX-License-Identifier: Apache-2.0
/**
 * Calls the state machine. {@code ApplyWorker} orders the calls, {@code EntryApplier} goes through
 * a batch, {@code CommandApplier} applies each command once, {@code Timers} calls the timers, and
 * {@code StateCapture} captures and restores the state. {@code ApplyParts} builds them.
 *
 * <p>Runs on the thread {@code apply}. Before that starts, the thread that starts the node restores
 * the state. May use {@code hook}, {@code digest}, {@code durable}, {@code feature},
 * {@code metrics}, {@code proposal}, {@code read}, {@code request}, {@code snapshot},
 * {@code trigger}, {@code context}, {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.apply;

import org.jspecify.annotations.NullMarked;
