// SPDX-License-Identifier: Apache-2.0
/**
 * The way out to the transport, and what it reports about the links to other servers. Received
 * messages enter at {@code MessageRouter} in the top package.
 *
 * <p>Safe for use by any thread. May use {@code worker}.
 */
@NullMarked
package io.quorate.runtime.network;

import org.jspecify.annotations.NullMarked;
