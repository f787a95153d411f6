// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.NotLeaderException;
import io.quorate.model.EntryId;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class UserCallsTest {
  @Test
  @DisplayName("one worker runs the callbacks of all failed proposals")
  void failedProposals() {
    SteppedNode node = new SteppedNode(A, B, C);
    node.append(B, 1, EntryId.NONE, 0);
    node.workers.runAll();
    List<TrackedRequest<Applied<String>>> proposals = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      proposals.add(node.propose("x" + i));
    }
    node.workers.run("loop");
    node.workers.stall(CONFIG.requestTimeout().toNanos());
    node.workers.run("loop");
    // If each failure had its own thread, the callbacks would have run by now.
    assertThat(proposals).noneMatch(proposal -> proposal.future().isDone());

    node.workers.run("events");
    assertThat(proposals).allMatch(proposal -> proposal.failure() instanceof NotLeaderException);
  }
}
