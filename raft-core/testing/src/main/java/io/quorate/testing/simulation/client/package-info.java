// SPDX-License-Identifier: Apache-2.0
/** The callers in a run: local and remote clients, and the checks of what they get. */
@NullMarked
package io.quorate.testing.simulation.client;

import org.jspecify.annotations.NullMarked;
