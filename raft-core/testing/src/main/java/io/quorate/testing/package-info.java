// SPDX-License-Identifier: Apache-2.0
/**
 * Test tools for state machines. A {@link io.quorate.testing.TestCluster} tests one situation that
 * you describe. A {@link io.quorate.testing.Simulation} searches for failures in thousands of
 * random situations (deterministic simulation testing).
 */
@NullMarked
package io.quorate.testing;

import org.jspecify.annotations.NullMarked;
