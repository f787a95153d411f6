// SPDX-License-Identifier: Apache-2.0
/**
 * The code of the measured processes: the servers of each library, the clients, and the load
 * generators. A process of a peer has no classes of Quorate on its class path.
 */
@NullMarked
package io.quorate.benchmark.host;

import org.jspecify.annotations.NullMarked;
