// SPDX-License-Identifier: Apache-2.0
/**
 * The implementation of {@code RaftClient}: one class for each kind of call. {@code RunningClient}
 * admits the calls, {@code CallDispatcher} retries them, and {@code ClientServers} chooses the
 * server. {@code ServerMonitor} leaves a silent server, and {@code Hedging} races queries. The
 * rules of the session are in {@code io.quorate.client}.
 *
 * <p>Any thread may start a call, and a backup has a thread of its own. The rest is confined to the
 * client's network thread. May use {@code route}, {@code overview}, {@code link},
 * {@code handshake}, {@code codec}, {@code connection}, {@code settings}, {@code threads} and
 * {@code tls}.
 */
@NullMarked
package io.quorate.transport.netty.client;

import org.jspecify.annotations.NullMarked;
