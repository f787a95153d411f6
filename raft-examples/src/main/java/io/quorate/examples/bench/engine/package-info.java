// SPDX-License-Identifier: Apache-2.0
/**
 * The engine of all benchmarks, also of those in {@code raft-examples/benchmark}: child processes,
 * load, resource usage and statistics. It knows no Raft library.
 */
@NullMarked
package io.quorate.examples.bench.engine;

import org.jspecify.annotations.NullMarked;
