// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.types.AppendEntries;
import io.quorate.model.RecoveredLog;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The message that only reports a commit, if the commit took longer than the message's delay. */
class CommitNoticeTest {
  private static final long DELAY = T / 100;

  private final Server leader = new Server(
          Server.options().with(options -> options.commitDelay = DELAY),
          RecoveredLog.bootstrap(voters(A, B)))
      .becomeLeader();

  private List<Long> sentCommits() {
    return sent(leader.settle()).stream()
        .map(message -> ((AppendEntries) message).leaderCommit())
        .toList();
  }

  @BeforeEach
  void commitSlowly() {
    leader.receiveAccepted(B, 1);
    leader.propose("slow");
    leader.settle();
    leader.pass(2 * DELAY);
    leader.settle();
    leader.receiveAccepted(B, 2);
  }

  @Test
  void theNextEntriesMakeItNeedless() {
    assertThat(sentCommits()).isEmpty();

    leader.propose("next");
    assertThat(sentCommits()).containsExactly(2L);
    leader.pass(DELAY);
    assertThat(sentCommits()).isEmpty();
  }

  @Test
  void itFollowsTheAcknowledgementAfterTheDelay() {
    assertThat(sentCommits()).isEmpty();

    leader.pass(DELAY);
    assertThat(sentCommits()).containsExactly(2L);
  }
}
