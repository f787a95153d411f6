// SPDX-License-Identifier: Apache-2.0
/**
 * Where a client's requests go. {@code ClientServers} has the known addresses and the preferred
 * one, the {@code RouteFinder} tries addresses before calls depend on them, the
 * {@code MemberTracker} asks for the members while there are no calls, and the
 * {@code IdentityGuard} keeps the client with its cluster.
 *
 * <p>Confined to the client's network thread. May use {@code link}, {@code settings} and
 * {@code threads}.
 */
@NullMarked
package io.quorate.transport.netty.route;

import org.jspecify.annotations.NullMarked;
