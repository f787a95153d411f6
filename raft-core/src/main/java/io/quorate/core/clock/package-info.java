// SPDX-License-Identifier: Apache-2.0
/**
 * The time of entries, which a leader derives from the clocks of a quorum, and the measures of how
 * long entries and votes wait. Uses only {@code quorum}.
 */
@NullMarked
package io.quorate.core.clock;

import org.jspecify.annotations.NullMarked;
