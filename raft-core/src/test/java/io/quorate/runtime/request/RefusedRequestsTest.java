// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.NotLeaderException;
import io.quorate.ReadConsistency;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Requests for which there is no leader yet. */
class RefusedRequestsTest {
  @Test
  @DisplayName("a proposal and a read wait until a leader is elected")
  void waitForLeader() {
    SteppedNode node = new SteppedNode(A, B, C);
    TrackedRequest<Applied<String>> proposal = node.propose("x");
    TrackedRequest<Integer> read = node.read();
    node.workers.runAll();
    assertThat(proposal.future()).isNotDone();
    assertThat(read.future()).isNotDone();

    node.leading();
    while (!proposal.future().isDone() || !read.future().isDone()) {
      node.workers.pass(Duration.ofMillis(10).toNanos());
      node.acknowledge();
    }
    assertThat(proposal.result().result()).isEqualTo("x done");
    assertThat(read.result()).isBetween(0, 1);
  }

  @Test
  @DisplayName("a local read does not wait")
  void localRead() {
    SteppedNode node = new SteppedNode(A, B, C);
    TrackedRequest<Integer> read =
        SteppedNode.track("a read", node.node.read(() -> 7, ReadConsistency.LOCAL));
    node.workers.runAll();
    assertThat(read.result()).isEqualTo(7);
  }

  @Test
  @DisplayName("if no leader is elected before its deadline, a proposal is certainly not applied")
  void noLeader() {
    SteppedNode node = new SteppedNode(A, B, C);
    TrackedRequest<Applied<String>> proposal = node.propose("x");
    node.workers.pass(CONFIG.requestTimeout().toNanos() - 1);
    assertThat(proposal.future()).isNotDone();

    node.workers.pass(CONFIG.requestTimeout().toNanos() / 10);
    assertThat(proposal.failure()).isInstanceOf(NotLeaderException.class);
    assertThat(proposal.isNeverApplied()).isTrue();
    node.leading();
    assertThat(node.applied).isEmpty();
  }
}
