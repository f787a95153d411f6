// SPDX-License-Identifier: Apache-2.0
/**
 * A client's connection to one server. {@code ClientLink} matches requests and responses, and knows
 * nothing of their content.
 *
 * <p>Confined to the client's network thread. May use {@code handshake}, {@code codec},
 * {@code connection}, {@code settings} and {@code threads}.
 */
@NullMarked
package io.quorate.transport.netty.link;

import org.jspecify.annotations.NullMarked;
