// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.UnavailableException;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse.Result;
import io.quorate.model.Bytes;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import io.quorate.session.KeyedCommand;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A follower gets a command with a key, and its leader has appended no limits of the keys. */
@NullMarked
class KeysWithoutLimitsTest extends PlayedLeader {
  @Test
  @DisplayName("the leader gets the command at once, and no other one waits for it")
  void leaderWithoutKeys() {
    follow();
    TrackedRequest<Applied<String>> keyed = proposeBoth();

    commitForwarded();
    assertThat(keyed.failure())
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("call RaftNode.Builder.keys on all servers");
    assertThat(node.applied).containsExactly("plain");
  }

  /** Proposes a command with a key and a plain one, and returns the first. */
  private TrackedRequest<Applied<String>> proposeBoth() {
    long now = node.workers.nanoTime();
    PendingProposal<String, String> keyed = new PendingProposal<>(
        KeyedCommand.of("k", Bytes.utf8("keyed")),
        "keyed",
        SteppedNode.account(1 << 20),
        now,
        now + SteppedNode.CONFIG.requestTimeout().toNanos(),
        0);
    var request = SteppedNode.track("keyed", node.served().admission().submit(keyed));
    node.propose("plain");
    return request;
  }

  private void commitForwarded() {
    for (Propose request : sent(Propose.class)) {
      answer(request, Result.APPENDED);
      commit(request);
    }
  }
}
