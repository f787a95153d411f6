// SPDX-License-Identifier: Apache-2.0
/**
 * Raft messages between servers. {@code Outgoing} sends them on links that reconnect and apply
 * backpressure. {@code MessageReader} receives them, snapshot chunks included, and passes them to
 * the node.
 *
 * <p>Any thread may send and change addresses. The rest is confined to the network thread. May use
 * {@code handshake}, {@code events}, {@code cluster}, {@code connection}, {@code threads},
 * {@code settings} and {@code codec}.
 */
@NullMarked
package io.quorate.transport.netty.peer;

import org.jspecify.annotations.NullMarked;
