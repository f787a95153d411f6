// SPDX-License-Identifier: Apache-2.0
/** Starts the processes of a candidate, puts load on them, and observes them through Linux. */
@NullMarked
package io.quorate.benchmark.cluster;

import org.jspecify.annotations.NullMarked;
