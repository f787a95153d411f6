// SPDX-License-Identifier: Apache-2.0
/**
 * The engine of the benchmark: child processes, load, resource usage and statistics. It knows no
 * Raft library.
 */
@NullMarked
package io.quorate.benchmark.engine;

import org.jspecify.annotations.NullMarked;
