// SPDX-License-Identifier: Apache-2.0
/**
 * The pings between servers, with the refusal of members that are too old ({@code MemberPings}),
 * and the refusal of data from a later release ({@code Extensions}).
 *
 * <p>The thread {@code heartbeats} pings the members, and any thread may read their answers. May
 * use {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.feature;

import org.jspecify.annotations.NullMarked;
