// SPDX-License-Identifier: Apache-2.0
/**
 * The simulated world of a run: its servers and groups, on one thread.
 *
 * <p>{@link io.quorate.testing.simulation.world.World} plays a plan, and {@code Faults} performs
 * its faults. The packages {@code time}, {@code network}, {@code machine} and {@code client} have
 * the other parts of the world, and {@code drill} has the second phase of a run.
 */
@NullMarked
package io.quorate.testing.simulation.world;

import org.jspecify.annotations.NullMarked;
