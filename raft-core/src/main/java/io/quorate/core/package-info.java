// SPDX-License-Identifier: Apache-2.0
/**
 * The Raft algorithm as one deterministic object, without threads, clocks, I/O or random numbers of
 * its own. A driver reports each {@link Input} to {@link RaftCore#step}, and carries out each
 * {@link Effect} that {@link RaftCore#flush} returns. All rules share the {@link NodeState}, which
 * has the names of figure 2, and its {@link Role}. A class of rules without state of its own is a
 * record of the classes that it calls.
 *
 * <h2>A write, from the proposal to the state machine</h2>
 *
 * <p>No step calls the next one. An input changes the state, and {@link RaftCore#flush} then asks
 * the rules what is due. That method and {@code RaftCore.lead} contain the order.
 *
 * <ol>
 *   <li>{@link LeaderLog#onProposals} appends the entry in memory.
 *   <li>{@link Replication#flush} sends it, as {@link Progress#next} and {@link SendLimits} allow.
 *       Only then does {@link Persistence#next} have it written, so the leader and its followers
 *       write in parallel.
 *   <li>On a follower, {@link Receiving} checks the term, and {@link Appending#onAppendEntries}
 *       appends the entry. {@link AppendResponses#accept} gives the answer to
 *       {@link NodeState#acknowledge}, which attaches it to the {@link Effect.Persist} unless the
 *       entry is on disk already. The driver writes, sends the answer, and reports
 *       {@link Input.Persisted}.
 *   <li>On the leader, {@link Acknowledgements} raises the match index.
 *   <li>{@link LeaderLog#advanceCommit} asks {@link Quorum} and {@link CommitRule}. A follower
 *       commits in {@link Appending#onAppendEntries}, when a later message brings the leader's
 *       commit index.
 *   <li>On each server, {@link Applying#flush} puts the committed entry into an
 *       {@link Effect.Apply}, which the driver hands to the state machine.
 * </ol>
 *
 * <h2>The paper</h2>
 *
 * <p>Numbers such as §3.4 are sections of Diego Ongaro's dissertation.
 *
 * <pre>
 *   §3.3   terms                  Receiving
 *   §3.4   leader election        ElectionTimer, Election, Voting (also the pre-vote of §9.6)
 *   §3.5   log replication        LeaderLog, Replication, Progress, Appending, Acknowledgements
 *   §3.6   safety                 Voting, CommitRule, Quorum, Applying
 *   §3.8   persisted state        Persistence, RaftLog
 *   §3.10  leadership transfer    LeadershipTransfer
 *   §4     membership changes     Membership, Reconfiguration, CatchUp
 *   §5     log compaction         SnapshotRules, SnapshotSending
 *   §6.2   a leader steps down    QuorumCheck
 *   §6.4   reads and leases       Reading, ReadRounds
 * </pre>
 *
 * <h2>The additions</h2>
 *
 * <p>You can skip each of these. Its classes share a prefix, here and in the subpackages. It hooks
 * in at {@link RaftCore}, and mainly at the places in its row. For all but {@code Wait},
 * {@code ArchitectureTest} lists every class that may name it.
 *
 * <pre>
 *   prefix           purpose                               hooks
 *   Backlog          finds a state machine that is slow    Receiving, SnapshotRules
 *   Digest           finds replicas whose states differ    AppendResponses, Acknowledgements
 *   FailedCommand    agrees to skip a command that threw   Applying, SendLimits, SnapshotSending
 *   Fork             forces a configuration                Receiving, Election
 *   Formation        forms a new cluster from its seeds    Receiving
 *   FullDisk         keeps a cluster with full disks safe  LeaderLog, SendLimits, SnapshotSending
 *   CommitCoalescing puts off news that nobody awaits      Receiving, FollowerCommit
 *   Quiescen         stops the heartbeats of an idle group Replication, AppendResponses, Voting
 *   Relay            sends entries via another member      Appending, SendLimits, Receiving
 *   Thrift           sends to a quorum first               SendLimits, LeaderLog
 *   Wait             judges by how long work waits         Receiving, LeaderContact
 *   Witnesses        votes without a state machine         SnapshotSending, LeaderLog, Applying
 * </pre>
 *
 * <p>Smaller topics are the time of entries ({@link ClusterClock}), servers that return with an
 * empty disk ({@link FollowerDiskIdentity}, {@link WipedMemberRejoin}) or an older one
 * ({@link RestartWait}), and a leader that should give way ({@link SelfCheck}).
 *
 * <h2>Subpackages and tests</h2>
 *
 * <p>{@code api} has what a driver sees, {@code log} the log in memory, {@code progress} a leader's
 * view of one follower, {@code quorum} the majorities, {@code waits} the verdict on a slow leader,
 * and {@code clock} the time of entries. None of them uses this package.
 *
 * <p>Comments name rules by codes, such as (E7). {@code src/test/resources/rules.txt} defines them.
 * The unit tests of all these packages are in this one. {@code src/test/resources/scenarios}
 * contains a short script for each rule. The module {@code raft-testing} runs whole clusters: see
 * {@code ScenarioTest}, {@code SimulationTest} and {@code ModelCheckerTest}.
 */
@NullMarked
package io.quorate.core;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.clock.ClusterClock;
import io.quorate.core.progress.FollowerDiskIdentity;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.CommitRule;
import io.quorate.core.quorum.Quorum;
import org.jspecify.annotations.NullMarked;
