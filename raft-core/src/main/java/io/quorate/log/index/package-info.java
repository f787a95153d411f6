// SPDX-License-Identifier: Apache-2.0
/**
 * The index that knows where the entries of each group are, and the reader that uses it. May use
 * {@code format} and {@code files}.
 */
@NullMarked
package io.quorate.log.index;

import org.jspecify.annotations.NullMarked;
