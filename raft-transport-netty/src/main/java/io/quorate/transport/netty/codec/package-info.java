// SPDX-License-Identifier: Apache-2.0
/**
 * The bytes on a connection: frames, their checksums, and Raft messages as frames.
 * {@code FrameDecoder} describes the format.
 *
 * <p>Runs on the network thread. Uses only {@code proto}.
 */
@NullMarked
package io.quorate.transport.netty.codec;

import org.jspecify.annotations.NullMarked;
