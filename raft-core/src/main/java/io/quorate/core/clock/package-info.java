// SPDX-License-Identifier: Apache-2.0
/**
 * The time of entries, which a leader derives from the clocks of a quorum. Uses only
 * {@code quorum}.
 */
@NullMarked
package io.quorate.core.clock;

import org.jspecify.annotations.NullMarked;
