// SPDX-License-Identifier: Apache-2.0
/**
 * Simulates gray faults, in which a server runs but a part of it is slow, hangs or loses messages.
 * The oracles compare what the servers report with what their callers get. They see only an
 * {@link io.quorate.testing.simulation.gray.Episode}, and nothing inside a server.
 */
@NullMarked
package io.quorate.testing.simulation.gray;

import org.jspecify.annotations.NullMarked;
