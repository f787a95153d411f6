// SPDX-License-Identifier: Apache-2.0
/**
 * The limits for the bytes that wait in a node ({@code NodeMemory}) and in a whole server
 * ({@code ServerMemory}), and for the chunks of a snapshot in flight ({@code ChunkWindow}).
 *
 * <p>Any thread may reserve and free bytes. The loop keeps the account of the log's entries. May
 * use {@code context} and {@code network}.
 */
@NullMarked
package io.quorate.runtime.backpressure;

import org.jspecify.annotations.NullMarked;
