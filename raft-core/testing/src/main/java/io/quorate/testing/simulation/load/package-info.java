// SPDX-License-Identifier: Apache-2.0
/**
 * Drills about load. Each one has a fresh cluster with many groups, whose state machines do nothing
 * but take time. Everything runs on the caller's thread, in virtual time.
 */
@NullMarked
package io.quorate.testing.simulation.load;

import org.jspecify.annotations.NullMarked;
