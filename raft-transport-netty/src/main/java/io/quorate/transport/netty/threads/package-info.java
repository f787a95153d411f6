// SPDX-License-Identifier: Apache-2.0
/**
 * The network thread of a transport or a client, its queue and its sockets, and the threads for
 * work that may block.
 *
 * <p>Any thread may hand over work. May use {@code libraries} and {@code settings}.
 */
@NullMarked
package io.quorate.transport.netty.threads;

import org.jspecify.annotations.NullMarked;
