// SPDX-License-Identifier: Apache-2.0
/**
 * Measures how three servers carry many registered clients through faults. {@code FleetBenchmark}
 * controls child processes, which run the servers and the clients of a {@code Registry}.
 */
@NullMarked
package io.quorate.benchmark.fleet;

import org.jspecify.annotations.NullMarked;
