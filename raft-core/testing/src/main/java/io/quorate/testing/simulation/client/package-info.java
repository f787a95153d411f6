// SPDX-License-Identifier: Apache-2.0
/**
 * The callers in a run: local and remote clients, operators, and programs that live on a server.
 */
@NullMarked
package io.quorate.testing.simulation.client;

import org.jspecify.annotations.NullMarked;
