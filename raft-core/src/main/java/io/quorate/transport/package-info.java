// SPDX-License-Identifier: Apache-2.0
/**
 * A transport over any network that moves bytes; see {@link io.quorate.transport.ByteTransport}. It
 * has no threads, and runs on those of the server and of the application's channel.
 */
@NullMarked
package io.quorate.transport;

import org.jspecify.annotations.NullMarked;
