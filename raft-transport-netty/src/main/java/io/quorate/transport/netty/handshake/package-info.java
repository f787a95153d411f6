// SPDX-License-Identifier: Apache-2.0
/**
 * The start of a connection: {@code Dialer} connects, and both ends check the protocol version, the
 * node ids and the cluster by the rules in {@code Handshake}. The TLS handshake comes before this
 * one, and is in {@code tls}.
 *
 * <p>Confined to the network thread, except that other threads resolve host names. May use
 * {@code cluster}, {@code codec}, {@code connection}, {@code events}, {@code settings},
 * {@code threads} and {@code tls}.
 */
@NullMarked
package io.quorate.transport.netty.handshake;

import org.jspecify.annotations.NullMarked;
