// SPDX-License-Identifier: Apache-2.0
/**
 * What a {@link io.quorate.spi.Transport} sees of the messages between servers: their sender and
 * receiver in {@link io.quorate.message.Message}, and their bytes in
 * {@link io.quorate.message.MessageCodec}.
 */
@NullMarked
package io.quorate.message;

import org.jspecify.annotations.NullMarked;
