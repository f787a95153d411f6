// SPDX-License-Identifier: Apache-2.0
/**
 * What lets a server run thousands of groups. An idle group stops its own heartbeats
 * ({@code Quiescence} in the core decides that), and relies on the {@code CoalescedHeartbeat} of
 * its server. {@code ElectionLimiter} limits the elections that run at once. {@code WaitingGroups}
 * keeps a new group from making its server unready.
 *
 * <p>{@code HeartbeatExchange} runs on the thread {@code heartbeats}, and an {@code ElectionPermit}
 * on the loop of its group. May use {@code context}, {@code feature}, {@code network},
 * {@code storage} and {@code worker}.
 *
 * <p>Election storms are throttled, because late responses would cause ever more elections. At most
 * 64 groups campaign at a time in each of three queues: those with a running quorum, those that
 * have had no leader for five election timeouts despite it, and those without one. One heartbeat
 * names at most 1,000 replicas, so the groups of a returning server do not all wake at once. A
 * leader waits up to a quarter of an election timeout for the response to a heartbeat before it
 * sends the next.
 */
@NullMarked
package io.quorate.runtime.multigroup;

import org.jspecify.annotations.NullMarked;
