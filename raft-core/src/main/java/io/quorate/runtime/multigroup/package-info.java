// SPDX-License-Identifier: Apache-2.0
/**
 * What lets a server run thousands of groups. An idle group stops its own heartbeats
 * ({@code Quiescence} in the core decides that), and relies on the {@code CommonHeartbeat} of its
 * server. {@code ElectionLimiter} limits the elections that run at once.
 *
 * <p>{@code HeartbeatExchange} runs on the thread {@code heartbeats}, and an {@code ElectionTurn}
 * on the loop of its group. May use {@code context}, {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.multigroup;

import org.jspecify.annotations.NullMarked;
