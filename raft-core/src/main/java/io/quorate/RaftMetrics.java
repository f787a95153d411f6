// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import java.time.Duration;

/**
 * The metrics of one group on this server, or of all groups of a {@link RaftServer} together.
 * Counters and sums are cumulative since the start of the server. To get rates, compare two
 * samples, or let the module {@code raft-micrometer} do that.
 *
 * @param commands commands that callers on this server and remote clients have proposed here, from
 *     the proposal to the result
 * @param failedCommands number of commands that the state machine has refused with an exception
 * @param refusedCommands number of commands that were never applied, because no leader has taken
 *     them in time or too many waited. Each retry of a remote client counts, here and in
 *     {@code unknownCommands}.
 * @param unknownCommands number of commands whose callers do not know whether they were applied
 * @param pendingBytes size of the commands and reads that have no outcome yet, up to
 *     {@link RaftConfig.Builder#maxPendingBytes} for this application and as much for remote
 *     clients
 * @param applied entries that the state machine has applied, and its time for them
 * @param unappliedEntries number of committed entries that the state machine has not applied yet
 * @param stalls number of times that the state machine did not finish an entry within
 *     {@link RaftConfig.Builder#maxApplyStall}
 * @param syncs writes to the write-ahead log, each including its fsync. All groups of a server
 *     share them (group commit).
 * @param logEntries number of entries in the log. Log compaction after a snapshot reduces it.
 * @param snapshots snapshots that this server has taken, and the time for writing them
 * @param snapshotAge time since this server has taken a snapshot, or since its start if it has not.
 *     Of many groups, the oldest snapshot counts.
 * @param elections number of times that this server has found a leader, and the time for which it
 *     knew none
 * @param leading number of groups that this server leads
 * @param leaderless number of groups for which this server knows no leader
 * @param followerLag replication lag: the number of entries that the slowest follower of this
 *     leader has not stored yet, 0 on other servers. {@link RaftStatus#followers} tells more.
 * @param stateBytes estimated heap of the states that {@code raft-json} stores, as of their last
 *     digests
 */
public record RaftMetrics(
    Latency commands,
    long failedCommands,
    long refusedCommands,
    long unknownCommands,
    long pendingBytes,
    Total applied,
    long unappliedEntries,
    long stalls,
    Latency syncs,
    long logEntries,
    Total snapshots,
    Duration snapshotAge,
    Total elections,
    int leading,
    int leaderless,
    long followerLag,
    long stateBytes) {

  /**
   * An amount of work since the start.
   *
   * @param time sum of the time for it
   */
  public record Total(long count, Duration time) {}

  /**
   * The latency of one kind of work. The last three values are about the last one to two minutes,
   * and up to 12.5 % too high. They are 0 if nothing happened in that time.
   *
   * @param total all work since the start
   * @param median 50th percentile
   * @param p99 99th percentile
   * @param longest longest duration
   */
  public record Latency(Total total, Duration median, Duration p99, Duration longest) {}
}
