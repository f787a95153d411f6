// SPDX-License-Identifier: Apache-2.0
/**
 * The settings of a node, and the state with which it starts. {@code StoredState} reads the log and
 * restores the state machine, and {@code BackupRestore} begins a cluster from a backup.
 *
 * <p>Runs on the thread that starts the node. May use {@code hook}, {@code trigger}, {@code apply},
 * {@code durable}, {@code feature}, {@code snapshot}, {@code storage}, {@code context},
 * {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.start;

import org.jspecify.annotations.NullMarked;
