// SPDX-License-Identifier: Apache-2.0
/**
 * A cluster of real cores. The scenario moves its network, disks, state machines and clocks step by
 * step.
 */
@NullMarked
package io.quorate.testing.scenario.cluster;

import org.jspecify.annotations.NullMarked;
