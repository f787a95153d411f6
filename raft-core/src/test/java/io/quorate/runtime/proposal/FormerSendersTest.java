// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static io.quorate.runtime.SteppedNode.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.runtime.SteppedNode;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FormerSendersTest {
  private final SteppedNode node = new SteppedNode(A).leading();

  private boolean isAnswered(int sender, long term, long number) {
    return isAnswered(node, sender, term, number);
  }

  private static boolean isAnswered(SteppedNode node, int sender, long term, long number) {
    node.transport.deliver(new Propose(
        LogId.FIRST,
        NodeId.of("s" + sender),
        A,
        term,
        number,
        false,
        EntryKind.SESSION_COMMAND,
        List.of(Bytes.utf8("x"))));
    node.workers.runAll();
    return node.transport.takeSent().stream().anyMatch(ProposeResponse.class::isInstance);
  }

  @Test
  @DisplayName(
      "a leader forgets the senders of earlier terms, and then refuses none of their repeats")
  void forgotten() {
    for (int sender = 0; sender < FollowerCommands.MANY_ORIGINS; sender++) {
      assertThat(isAnswered(sender, 1, 1)).isTrue();
    }
    node.node.stepDown();
    node.workers.runAll();
    node.leading();
    assertThat(isAnswered(0, 1, 2)).as("a late message of a known sender").isTrue();
    assertThat(isAnswered(FollowerCommands.MANY_ORIGINS, 2, 1)).isTrue();

    assertThat(isAnswered(0, 1, 1)).as("a repeat").isFalse();
    assertThat(isAnswered(0, 1, 2)).as("a late message of a forgotten sender").isFalse();
    assertThat(isAnswered(0, 2, 3)).isTrue();
  }

  @Test
  @DisplayName("a server refuses only the commands of terms in which its own process has led")
  void earlierProcess() {
    node.node.stepDown();
    node.workers.runAll();
    assertThat(isAnswered(0, 1, 1)).as("a term of this process").isTrue();

    SteppedNode restarted = new SteppedNode(A, SteppedNode.B, SteppedNode.C);
    assertThat(isAnswered(restarted, 0, 1, 1))
        .as("an earlier process may have led")
        .isFalse();
  }
}
