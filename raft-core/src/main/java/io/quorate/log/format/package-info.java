// SPDX-License-Identifier: Apache-2.0
/**
 * The bytes of a segment: its header, records, blocks of entries and stored states. May use
 * {@code files}.
 */
@NullMarked
package io.quorate.log.format;

import org.jspecify.annotations.NullMarked;
