// SPDX-License-Identifier: Apache-2.0
/**
 * The simulated world of a run: servers, clients, network and time on one thread.
 *
 * <p>{@link io.quorate.testing.simulation.world.World} plays a plan. {@code Faults} and
 * {@code PlannedRequests} perform its events. {@code Healing} begins the second phase, and
 * {@code HealthyCluster} says what a cluster must be able to do then.
 */
@NullMarked
package io.quorate.testing.simulation.world;

import org.jspecify.annotations.NullMarked;
