// SPDX-License-Identifier: Apache-2.0
/**
 * The API for applications: replicate a state machine over several servers with the Raft consensus
 * algorithm.
 *
 * <p>Most services begin with <i>typed commands</i>: the state is a plain class, the commands and
 * queries are records, and {@code io.quorate.json.TypedService} in the artifact {@code raft-json}
 * supplies the codecs and the snapshots. Guide: {@code docs/tutorial.md}.
 *
 * <p>This package is their foundation. To use it directly, implement a
 * {@link io.quorate.StateMachine}. Every server applies the same commands to its replica, in the
 * same order:
 *
 * <pre>{@code
 * class Counter implements StateMachine<Long, Long> {
 *   private long value;
 *
 *   public Long apply(Entry<Long> entry) {
 *     return value += entry.command();
 *   }
 *
 *   long value() {
 *     return value;
 *   }
 * }
 * }</pre>
 *
 * <p>Start it on three servers. Each has its own id, address and directory, and all get the same
 * seeds, which map the three ids to their addresses. The same code fits the first start and every
 * later one. The transport is in the artifact {@code raft-transport-netty}.
 *
 * <pre>{@code
 * var counter = new Counter(); // your own StateMachine
 * var node = RaftNode.builder(counter, Codec.int64())
 *     .transport(NettyTransport.builder("counter", self).listen(address).build())
 *     .dataDirectory(directory)
 *     .seeds(servers)
 *     .start();
 *
 * long sum = node.propose(5L).join().result(); // on the disks of a quorum, and applied once
 * long value = node.read(counter::value).join(); // linearizable on every server
 * }</pre>
 *
 * <p>Send commands and reads to any server. Before production, also give the state machine
 * {@linkplain io.quorate.StateMachine#snapshot snapshots}, because its log otherwise grows for
 * ever.
 *
 * <p>As long as a quorum, which is a majority of the voters, is running, the state is available and
 * no acknowledged command is lost.
 *
 * <p>Guide: {@code docs/use/state-machines.md}.
 *
 * <h2>Where to read on</h2>
 *
 * <ol>
 *   <li>{@link io.quorate.StateMachine}: the rules for your state, and snapshots
 *   <li>{@link io.quorate.RaftNode}: first start and restart, commands, reads, membership
 *   <li>{@link io.quorate.RaftException}: which failed commands you can safely retry
 *   <li>{@link io.quorate.RaftConfig.Builder} and {@link io.quorate.SnapshotPolicy.Builder}: all
 *       settings and their defaults
 *   <li>{@link io.quorate.RaftStatus} and {@link io.quorate.RaftListener}: monitoring
 *   <li>{@link io.quorate.Recovery}: disaster recovery after a quorum loss, and restoring backups
 * </ol>
 *
 * <p>A reference such as §6.4 names a section of Diego Ongaro's dissertation, "Consensus: Bridging
 * Theory and Practice".
 */
@NullMarked
package io.quorate;

import org.jspecify.annotations.NullMarked;
