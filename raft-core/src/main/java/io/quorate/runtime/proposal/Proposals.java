// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.core.Effect;
import io.quorate.core.Proposal;
import io.quorate.core.Refusal;
import io.quorate.message.Propose;
import io.quorate.message.ProposeResponse;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The way of commands to the leader. The commands come from this server, or from others that have
 * sent them to this leader.
 */
public final class Proposals<C, R> {
  private final OpenProposals<C, R> open;
  private final Forwarding forwarding;
  private final ForeignCommands foreign;

  public Proposals(OpenProposals<C, R> open, Forwarding forwarding, ForeignCommands foreign) {
    this.open = open;
    this.forwarding = forwarding;
    this.foreign = foreign;
  }

  /** Adds what the core must get for a command of this server. */
  @SuppressWarnings("unchecked") // the loop of this group gets only its own proposals
  public void begin(PendingProposal<?, ?> proposal, List<Proposal> toCore) {
    Proposal next = open.begin((PendingProposal<C, R>) proposal);
    if (next != null) {
      toCore.add(next);
    }
  }

  /** Adds the commands that another server has sent. */
  public void take(Propose message, List<Proposal> toCore) {
    toCore.addAll(foreign.take(message));
  }

  /** Handles the leader's answer to commands of this server. */
  public void onAnswer(ProposeResponse answer) {
    forwarding.onAnswer(answer);
  }

  /** Handles a command that was not applied. */
  @SuppressWarnings("unchecked") // the applier of this group returns only its own proposals
  public void onRejected(PendingProposal<?, ?> proposal) {
    open.onRejected((PendingProposal<C, R>) proposal);
  }

  /** Returns whether a caller still waits for a command that a leader may have got. */
  public boolean isAwaited() {
    return open.isAwaited();
  }

  /** Repeats messages without an answer. Returns the time of the next call, or Long.MAX_VALUE. */
  public long sweep(long now) {
    return forwarding.sweep(now);
  }

  public void onAppended(Effect.ProposalsAppended appended) {
    long index = appended.first().index();
    for (Proposal proposal : appended.proposals()) {
      if (proposal instanceof ForeignCommands.Command command) {
        foreign.onAppended(command);
      } else {
        open.onAppended(proposal, index, appended.first().term());
      }
      index++;
    }
  }

  public void onRefused(Effect.ProposalsRefused refused) {
    List<Proposal> toLeader = new ArrayList<>();
    NodeId leader = refused.leader();
    boolean isForOtherLeader = leader != null && refused.reason() == Refusal.NOT_LEADER;
    Refusal obstacle = isForOtherLeader ? forwarding.obstacle() : null;
    for (Proposal proposal : refused.proposals()) {
      if (proposal instanceof ForeignCommands.Command command) {
        foreign.onRefused(command, refused.reason());
      } else if (obstacle != null) {
        open.onRefused(proposal, obstacle);
      } else if (isForOtherLeader) {
        Proposal next = open.forOtherLeader(proposal);
        if (next != null) {
          toLeader.add(next);
        }
      } else {
        open.onRefused(proposal, refused.reason());
      }
    }
    if (leader != null && !toLeader.isEmpty()) {
      forwarding.send(toLeader, leader);
    }
  }
}
