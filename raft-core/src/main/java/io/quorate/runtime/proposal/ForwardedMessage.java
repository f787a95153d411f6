// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.core.api.Proposal;
import io.quorate.message.types.Propose;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A message with commands that the leader has not answered.
 *
 * @param weight weight of the message, which would have to visit each command
 * @param repetitions number of earlier messages with the same commands
 */
record ForwardedMessage(
    Propose message,
    long weight,
    List<Proposal> proposals,
    long sentAt,
    long repeatAt,
    int repetitions) {
  long number() {
    return message.request();
  }

  ForwardedMessage repeatingAt(long time) {
    return new ForwardedMessage(message, weight, proposals, sentAt, time, repetitions);
  }

  /** Returns the proposals that still wait for the answer. */
  List<Proposal> waiting(OpenProposals<?, ?> open) {
    return IntStream.range(0, proposals.size())
        .filter(i -> open.isAt(proposals.get(i), message.term())
            // If the session has ended, the command has another number now.
            && proposals.get(i).command().equals(message.commands().get(i)))
        .mapToObj(proposals::get)
        .toList();
  }

  /** Returns whether a repetition with only these proposals would overtake one of the others. */
  @SuppressWarnings("ReferenceEquality") // the list is a part of this message's
  boolean leavesGap(List<Proposal> repeated) {
    int next = 0;
    for (Proposal proposal : proposals) {
      if (next < repeated.size() && proposal == repeated.get(next)) {
        next++;
      } else if (proposal instanceof PendingProposal<?, ?> command && command.mayComeAgain()) {
        return true;
      }
    }
    return false;
  }
}
