// SPDX-License-Identifier: Apache-2.0
/**
 * The log as the core keeps it in memory. {@link RaftLog} knows the term of every entry, all
 * configurations and the newest entries. Uses no other package of the core.
 */
@NullMarked
package io.quorate.core.log;

import org.jspecify.annotations.NullMarked;
