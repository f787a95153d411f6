// SPDX-License-Identifier: Apache-2.0
/** The entrance of the program {@code quorate} to a client. Any thread may use it. */
@NullMarked
package io.quorate.transport.netty.tool;

import org.jspecify.annotations.NullMarked;
