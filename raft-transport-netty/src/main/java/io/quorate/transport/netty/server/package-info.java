// SPDX-License-Identifier: Apache-2.0
/**
 * A running server: {@code RunningTransport} builds its parts, {@code Incoming} accepts
 * connections, and {@code RequestServer} passes the requests of clients to the node.
 *
 * <p>Confined to the network thread, except for the start, the end and the answers to requests. May
 * use all subpackages except {@code client}, {@code libraries} and {@code loopback}.
 */
@NullMarked
package io.quorate.transport.netty.server;

import org.jspecify.annotations.NullMarked;
