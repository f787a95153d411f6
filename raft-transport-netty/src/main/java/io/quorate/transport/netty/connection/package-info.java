// SPDX-License-Identifier: Apache-2.0
/**
 * One TCP connection that carries frames: writing, keep-alive, and the reasons for which it is
 * refused or closed.
 *
 * <p>Confined to the network thread. May use {@code codec}.
 */
@NullMarked
package io.quorate.transport.netty.connection;

import org.jspecify.annotations.NullMarked;
