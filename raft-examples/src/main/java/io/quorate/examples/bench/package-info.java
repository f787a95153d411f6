// SPDX-License-Identifier: Apache-2.0
/**
 * Benchmarks on real servers.
 *
 * <p>Each benchmark is a subcommand of {@code BenchCommand}. To add one, write a class like
 * {@code CatchUpBench}, name it in {@code BenchCommand}, and add a short run to {@code AllBenches}.
 * {@code BenchCluster} starts, stops and connects servers of any kind.
 *
 * <p>These benchmarks and the module {@code raft-examples/benchmark} share the package
 * {@code engine}.
 */
@NullMarked
package io.quorate.examples.bench;

import org.jspecify.annotations.NullMarked;
