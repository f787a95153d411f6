// SPDX-License-Identifier: Apache-2.0
/**
 * Commands on their way into the log. {@code OpenProposals} follows each one to its outcome. A
 * follower forwards a command to the leader in {@code Forwarding}, and the leader takes it in
 * {@code FollowerCommands}. {@code ProposalRouter} builds them, and passes the answers of the core
 * to them. {@code AutomaticEntries} appends the entries that have no caller. {@code CommandOrder}
 * keeps the commands of each sender in their order.
 *
 * <p>Runs on the loop. The thread {@code apply} completes a {@code PendingProposal}. May use
 * {@code backpressure}, {@code metrics}, {@code request}, {@code context}, {@code network} and
 * {@code worker}.
 */
@NullMarked
package io.quorate.runtime.proposal;

import org.jspecify.annotations.NullMarked;
