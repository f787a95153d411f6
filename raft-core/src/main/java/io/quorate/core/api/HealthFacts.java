// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.NodeId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Facts for the health of a server that the status does not contain.
 *
 * @param applyingSince time since which the state machine has made no progress although it has
 *     reads or entries, or {@link Long#MAX_VALUE} if it has none
 * @param failedSince time since which the state machine has waited because it failed on a command.
 *     {@link Long#MAX_VALUE} if it does not wait for that reason.
 * @param progressAt time at which each follower last received entries or a part of a snapshot.
 *     Empty on servers that do not lead.
 * @param clocks number of milliseconds by which the clock of each follower is ahead of that of this
 *     leader. It may be negative. Clocks that the leader does not know are missing. Empty on other
 *     servers.
 * @param lostDisks voters that have lost their disks, as their votes tell this candidate. A leader
 *     has newer facts in its status.
 * @param openCommand command for which this leader lacks the opinions of other servers, or null
 * @param undoneCommand index of a command that the state contains although it counts as failed, or
 *     0
 * @param awaited voters for which this server's election waits, or null
 */
public record HealthFacts(
    long applyingSince,
    long failedSince,
    Map<NodeId, Long> progressAt,
    Map<NodeId, Long> clocks,
    List<NodeId> lostDisks,
    @Nullable FailedCommandOpen openCommand,
    long undoneCommand,
    @Nullable AwaitedVoters awaited) {}
