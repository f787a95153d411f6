// SPDX-License-Identifier: Apache-2.0
/** Tests with whole Raft nodes that talk over this transport. */
@NullMarked
package io.quorate.transport.netty.nodes;

import org.jspecify.annotations.NullMarked;
