// SPDX-License-Identifier: Apache-2.0
/** The servers and clusters that the short benchmarks measure, and their clients. */
@NullMarked
package io.quorate.examples.bench.servers;

import org.jspecify.annotations.NullMarked;
