// SPDX-License-Identifier: Apache-2.0
/**
 * The check of the application's Netty and protobuf, and the protection of its class loader against
 * Netty.
 *
 * <p>Runs in the caller of a start and on a short-lived thread. Uses no other package of the
 * transport, and must load even if Netty or protobuf is missing.
 */
@NullMarked
package io.quorate.transport.netty.libraries;

import org.jspecify.annotations.NullMarked;
