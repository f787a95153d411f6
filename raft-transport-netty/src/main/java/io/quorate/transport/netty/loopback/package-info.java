// SPDX-License-Identifier: Apache-2.0
/**
 * Ports for the demo and the tests, which start several servers on one machine. The module does not
 * export this package, and it is no part of the API. Runs on the caller's thread, and uses no other
 * package.
 */
@NullMarked
package io.quorate.transport.netty.loopback;

import org.jspecify.annotations.NullMarked;
