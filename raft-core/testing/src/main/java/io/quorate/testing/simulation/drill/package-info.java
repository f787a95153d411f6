// SPDX-License-Identifier: Apache-2.0
/**
 * The second phase of a run. {@code Healing} ends the faults, {@code HealthyCluster} says what a
 * cluster must be able to do then, and each drill tries one feature on it.
 */
@NullMarked
package io.quorate.testing.simulation.drill;

import org.jspecify.annotations.NullMarked;
