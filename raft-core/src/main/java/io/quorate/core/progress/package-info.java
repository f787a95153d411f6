// SPDX-License-Identifier: Apache-2.0
/**
 * A leader's view of one follower. {@link Progress} has the next index and the match index of the
 * paper, and holds the other parts. Uses {@code api} and {@code log}, but not the state of the
 * server.
 */
@NullMarked
package io.quorate.core.progress;

import org.jspecify.annotations.NullMarked;
