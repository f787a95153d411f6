// SPDX-License-Identifier: Apache-2.0
/**
 * The soak test: two servers and a witness run many groups for a long time, each in its own process
 * with a small heap and a small disk. The test looks for what piles up. Start reading with
 * {@code Soak}.
 */
@NullMarked
package io.quorate.examples.soak;

import org.jspecify.annotations.NullMarked;
