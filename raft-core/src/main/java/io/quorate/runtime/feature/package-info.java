// SPDX-License-Identifier: Apache-2.0
/**
 * Which features the other members support during a rolling upgrade ({@code MemberFeatures}), and
 * the refusal of data from a later release ({@code Extensions}).
 *
 * <p>The thread {@code heartbeats} asks the members, and any thread may read their answers. May use
 * {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.feature;

import org.jspecify.annotations.NullMarked;
