// SPDX-License-Identifier: Apache-2.0
/**
 * What a majority decides, as pure functions: the turns and votes of an election (dissertation
 * §3.4), and the commit index (§3.6.2). Uses no other package of the core.
 */
@NullMarked
package io.quorate.core.quorum;

import org.jspecify.annotations.NullMarked;
