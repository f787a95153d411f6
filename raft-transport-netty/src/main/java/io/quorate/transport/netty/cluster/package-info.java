// SPDX-License-Identifier: Apache-2.0
/**
 * The cluster to which each group of this server belongs: its members and its secret, the proof of
 * the secret, and the way in which a new server learns it.
 *
 * <p>Safe for use by any thread. Uses no other package of the transport.
 */
@NullMarked
package io.quorate.transport.netty.cluster;

import org.jspecify.annotations.NullMarked;
