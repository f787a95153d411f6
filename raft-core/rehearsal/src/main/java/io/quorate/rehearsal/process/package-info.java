// SPDX-License-Identifier: Apache-2.0
/**
 * Starts the JVMs of the releases, sends them requests, and ends them. Runs on the thread of the
 * rehearsal, besides two threads for each JVM that watch its progress and its output.
 */
@NullMarked
package io.quorate.rehearsal.process;

import org.jspecify.annotations.NullMarked;
