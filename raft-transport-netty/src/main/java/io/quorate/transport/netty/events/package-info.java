// SPDX-License-Identifier: Apache-2.0
/**
 * What the transport reports about its connections: log lines, calls of the listener, and findings
 * about servers that it cannot reach.
 *
 * <p>The network thread reports, any thread may ask, and the listener has a thread of its own. May
 * use {@code codec}, {@code connection} and {@code settings}.
 */
@NullMarked
package io.quorate.transport.netty.events;

import org.jspecify.annotations.NullMarked;
