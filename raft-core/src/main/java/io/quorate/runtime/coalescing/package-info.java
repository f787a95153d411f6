// SPDX-License-Identifier: Apache-2.0
/**
 * Decides when the work of a group can wait for its next batch, because many groups keep the server
 * busy. It runs in the loops of the groups. Design: {@code docs/design/core-and-runtime.md}.
 *
 * <p>May use {@code backpressure}, {@code context}, {@code proposal}, {@code read}, {@code request}
 * and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.coalescing;

import org.jspecify.annotations.NullMarked;
