// SPDX-License-Identifier: Apache-2.0
/**
 * The Raft algorithm as one deterministic object, without threads, clocks, I/O or random numbers of
 * its own. A driver reports events as inputs and carries out the effects that the core returns.
 *
 * <pre>
 *   Input ──▶ RaftCore.step ──▶ Receiving ──┬─▶ Election                         votes
 *                  │                        ├─▶ Appending, SnapshotRules         as a follower
 *                  │                        └─▶ Acknowledgements, Reading        as a leader
 *                  │
 *                  ├─▶ LeaderLog, Membership, LeadershipTransfer                 requests
 *                  └─▶ Applying, FailedCommandAgreement                                state machine
 *
 *   Effect ◀── RaftCore.flush ◀── Replication (what each follower needs), Persistence (the disk)
 * </pre>
 *
 * <p>Read the classes in this order: {@link Input} and {@link Effect}, {@link RaftCore},
 * {@link NodeState} with {@link Role}, {@link Receiving}. Then continue with your question:
 *
 * <ul>
 *   <li>When does a server grant a vote? {@link Voting}
 *   <li>What may a server send before its disk has written? {@link Persistence}
 *   <li>How does a leader bring a follower up to date? {@link Progress}, {@link Replication}
 *   <li>Which followers get new entries first? {@link Thrift}, {@link ThriftTrial}
 *   <li>When is an entry committed? {@link CommitRule}, {@link Quorum}
 *   <li>What happens when a server returns with an empty disk? {@link FollowerDisk}
 *   <li>How do the members of a cluster change? {@link Membership}, {@link Reconfiguration}
 *   <li>How does a read get the newest state? {@link Reading}, {@link ReadRounds}
 *   <li>Which time does an entry get? {@link ClusterClock}
 *   <li>What happens when the state machine fails on a command? {@link FailedCommandAgreement}
 *   <li>When is a state machine too slow to serve? {@link BacklogCheck}, {@link BacklogPace}
 *   <li>Who is blamed when states differ? {@link DigestCheck}, {@link DigestJury}
 * </ul>
 *
 * <p>Comments name rules by codes, such as (E7). {@code src/test/resources/rules.txt} defines them.
 * Numbers such as §3.4 are sections of Diego Ongaro's dissertation.
 *
 * <p>Tests of single classes are in the same package. {@code src/test/resources/scenarios} contains
 * a short script for each rule. The module {@code raft-testing} runs whole clusters: see
 * {@code ScenarioTest}, {@code SimulationTest} and {@code ModelCheckerTest}.
 */
@NullMarked
package io.quorate.core;

import org.jspecify.annotations.NullMarked;
