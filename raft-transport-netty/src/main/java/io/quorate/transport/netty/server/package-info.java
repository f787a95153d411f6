// SPDX-License-Identifier: Apache-2.0
/**
 * A running server: {@code RunningTransport} builds its parts, {@code Incoming} accepts
 * connections, and {@code RequestServer} passes the requests of clients to the node.
 *
 * <p>Confined to the network thread, except for the start, the end and the answers to requests. May
 * use {@code peer} and the packages below it.
 */
@NullMarked
package io.quorate.transport.netty.server;

import org.jspecify.annotations.NullMarked;
