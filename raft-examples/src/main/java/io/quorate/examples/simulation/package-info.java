// SPDX-License-Identifier: Apache-2.0
/**
 * A table of leases, as a state machine for the test tools. One variant reads the clock in
 * {@code apply}, which is a mistake. The simulation in the tests of this package finds it.
 */
@NullMarked
package io.quorate.examples.simulation;

import org.jspecify.annotations.NullMarked;
