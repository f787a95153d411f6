// SPDX-License-Identifier: Apache-2.0
/**
 * The wrappers around a workload's state machine, which number its commands and check its calls.
 */
@NullMarked
package io.quorate.testing.simulation.machine;

import org.jspecify.annotations.NullMarked;
