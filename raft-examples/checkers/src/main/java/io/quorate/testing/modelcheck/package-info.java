// SPDX-License-Identifier: Apache-2.0
/**
 * Checks every possible run of a small cluster of real cores, within bounds.
 *
 * <ul>
 *   <li>{@link io.quorate.testing.modelcheck.CheckedServer} is one core with its disk.
 *   <li>{@link io.quorate.testing.modelcheck.ServerSteps} computes each step of a server once.
 *   <li>{@link io.quorate.testing.modelcheck.StateSpace} combines them into the states of a
 *       cluster.
 *   <li>{@link io.quorate.testing.modelcheck.ModelChecker} searches these states breadth first.
 * </ul>
 */
@NullMarked
package io.quorate.testing.modelcheck;

import org.jspecify.annotations.NullMarked;
