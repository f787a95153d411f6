// SPDX-License-Identifier: Apache-2.0
/**
 * Meters for commands, syncs, elections and snapshots, and the events for the Flight Recorder.
 *
 * <p>The thread that does the work updates its meter, and any thread may read it. May use
 * {@code context}, {@code hook}, {@code network} and {@code worker}.
 *
 * <p>Percentiles cover one to two minutes in buckets 12.5 % wide, because HdrHistogram needs too
 * much memory for thousands of groups. The same meters emit the Flight Recorder events. Micrometer
 * only reads them, because its timers would add a dependency for everybody and work for each
 * command. No follower has a meter of its own, because registries expect a fixed set. The sums of a
 * {@code RaftServer} do not fall when one of its nodes closes. Findings have a gauge for each kind
 * and none for a server or group, so the set stays fixed. A second gauge has their age, which tells
 * one member that stays away from several that restart in turn.
 */
@NullMarked
package io.quorate.runtime.metrics;

import org.jspecify.annotations.NullMarked;
