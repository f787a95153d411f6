// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.RaftConfig;
import io.quorate.client.UrgentCommands;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.runtime.backpressure.UnwrittenBytes;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.request.RefusedRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Passes the core's answer to a batch of proposals to their owners. The core appends the batch, has
 * it forwarded, or refuses it. One batch may contain commands of this server and of its followers.
 *
 * @param open commands of this server and of its remote clients
 * @param order decides which of them the core gets next
 * @param forwarding sends these commands to another leader
 * @param ofFollowers commands that other servers have forwarded to this one
 */
public record ProposalRouter<C, R>(
    OpenProposals<C, R> open,
    CommandOrder<C, R> order,
    Forwarding forwarding,
    FollowerCommands ofFollowers) {
  /** Creates the parts of a node that carry its commands. */
  public static <C, R> ProposalRouter<C, R> of(
      NodeContext node,
      CallbackExecutor callbacks,
      RefusedRequests refused,
      UnwrittenBytes unwritten,
      UrgentCommands urgent,
      RandomGenerator random) {
    RaftConfig config = node.config();
    OpenProposals<C, R> open = new OpenProposals<>(random, callbacks, refused, config.retries());
    Forwarding forwarding = new Forwarding(
        node.core(), node.workers(), node.sender(), open, urgent, random.nextInt(1 << 30));
    return new ProposalRouter<>(
        open,
        new CommandOrder<>(open, forwarding, callbacks, urgent),
        forwarding,
        new FollowerCommands(
            node.core(), node.sender(), unwritten, config.maxPendingBytes(), urgent));
  }

  public void onAppended(Effect.ProposalsAppended appended) {
    long index = appended.first().index();
    for (Proposal proposal : appended.proposals()) {
      if (proposal instanceof FollowerCommands.Command command) {
        ofFollowers.onAppended(command);
      } else if (!(proposal instanceof AutomaticEntries.Unasked)) {
        open.onAppended(proposal, index, appended.first().term());
      }
      index++;
    }
  }

  public void onForward(Effect.Forward forward) {
    List<Proposal> own = new ArrayList<>(forward.proposals().size());
    for (Proposal proposal : forward.proposals()) {
      if (proposal instanceof FollowerCommands.Command command) {
        // This server has lost its leadership in the same batch. Only the origin forwards.
        ofFollowers.onRefused(command, Refusal.NOT_LEADER);
      } else if (!(proposal instanceof AutomaticEntries.Unasked)) {
        own.add(proposal);
      }
    }
    forwarding.forward(own, forward.leader());
  }

  public void onRefused(Effect.ProposalsRefused refused) {
    for (Proposal proposal : refused.proposals()) {
      if (proposal instanceof FollowerCommands.Command command) {
        ofFollowers.onRefused(command, refused.reason());
      } else if (!(proposal instanceof AutomaticEntries.Unasked)) {
        open.onRefused(proposal, refused.reason());
      }
    }
  }
}
