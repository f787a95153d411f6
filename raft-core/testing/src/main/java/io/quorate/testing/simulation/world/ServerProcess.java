// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.runtime.ServerRuntime;
import io.quorate.testing.simulation.time.SimulatedWorkers;

/**
 * The process of a server, on which replicas start and end.
 *
 * @param seed seed for the random numbers of the replicas
 */
record ServerProcess(ServerRuntime runtime, SimulatedWorkers workers, long seed) {}
