// SPDX-License-Identifier: Apache-2.0
/**
 * Connections between servers, and between clients and servers, over TCP.
 *
 * <p>Start with {@link io.quorate.transport.netty.NettyTransport} for a server and
 * {@link io.quorate.transport.netty.RaftClient} for a client. The implementation is in subpackages,
 * which are not exported. Each one may use only those that follow it here:
 *
 * <ol>
 *   <li>{@code recovery}: backups and forced configurations
 *   <li>{@code server}, {@code client}: the two kinds of ends
 *   <li>{@code peer}: Raft messages between servers; {@code link}: the requests of a client
 *   <li>{@code handshake}: the start of a connection
 *   <li>{@code tls}, {@code events}, {@code cluster}: certificates, reports and the cluster's
 *       secret
 *   <li>{@code connection}, {@code threads}, {@code settings}, {@code codec}, {@code libraries},
 *       {@code properties}
 * </ol>
 *
 * <p>All may use the generated {@code proto}, and {@code NodeAddress}, {@code RefusalReason} and
 * {@code TransportListener}. {@code loopback} serves only the examples and the tests.
 */
@NullMarked
package io.quorate.transport.netty;

import org.jspecify.annotations.NullMarked;
