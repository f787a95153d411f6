// SPDX-License-Identifier: Apache-2.0
/**
 * Reads and checks the segments after a start, and tells a torn write from damage. May use
 * {@code index}, {@code format} and {@code files}.
 */
@NullMarked
package io.quorate.log.recovery;

import org.jspecify.annotations.NullMarked;
