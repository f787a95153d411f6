// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.model.RecoveredLog;
import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;

/** The default window of appends, under a load of one command in each unit of time. */
class AppendWindowTest {
  private record Answer(long at, long index) {}

  /** Returns the most commands that wait for their commit, which is also their longest wait. */
  private static long longestWait(long roundTrip, long timeForMessage) {
    CoreOptions options = CoreOptions.defaults(1_000_000, 100_000).with(draft -> {
      draft.preVote = false;
      draft.commitDelay = 10_000;
    });
    Server leader = new Server(options, RecoveredLog.bootstrap(voters(A, B))).becomeLeader();
    leader.receiveAccepted(B, 1);
    ArrayDeque<Answer> answers = new ArrayDeque<>();
    long linkFreeAt = 0;
    long longest = 0;
    for (; leader.now < 5_000; leader.now++) {
      while (!answers.isEmpty() && answers.getFirst().at <= leader.now) {
        leader.receiveAccepted(B, answers.removeFirst().index);
      }
      leader.propose("x");
      for (Message message : sent(leader.settle())) {
        linkFreeAt = Math.max(linkFreeAt, leader.now) + timeForMessage;
        answers.add(new Answer(linkFreeAt + roundTrip, ((AppendEntries) message).lastIndex()));
      }
      longest = Math.max(longest, leader.core.lastIndex() - leader.core.status().commitIndex());
    }
    return longest;
  }

  @Test
  void onALongLinkACommandWaitsForOneRoundTrip() {
    assertThat(longestWait(800, 0)).isBetween(800L, 820L);
  }

  @Test
  void onANarrowLinkTheBatchesGrowInsteadOfTheQueue() {
    assertThat(longestWait(0, 2)).isBetween(2L, 2 * 150L);
  }
}
