// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.network;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.RaftRole;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MessageSenderTest {
  @Test
  @DisplayName("a server continues if the transport throws in update()")
  void throwingMembers() {
    SteppedNode node = new SteppedNode(A).leading();
    node.workers.runAll();
    node.transport.failWith(new IllegalStateException("broken transport"));
    TrackedRequest<ClusterConfiguration> added =
        SteppedNode.track("a learner", node.node.change(change -> change.addLearner(B)));
    node.workers.runAll();

    assertThat(added.result().members()).contains(A, B);
    assertThat(node.node.status().role()).isEqualTo(RaftRole.LEADER);
  }
}
