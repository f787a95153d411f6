// SPDX-License-Identifier: Apache-2.0
/** Tests of the blocking methods of all modules, with real threads and sockets. */
@NullMarked
package io.quorate.examples.blocking;

import org.jspecify.annotations.NullMarked;
