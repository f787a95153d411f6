// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.UnavailableException;
import io.quorate.message.ExtensionMessage;
import io.quorate.message.Propose;
import io.quorate.message.ProposeResponse.Result;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import io.quorate.session.KeyLimits;
import io.quorate.session.KeyedCommand;
import io.quorate.wire.ExtensionKinds;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A follower gets a command with a key, and its leader has appended no limits of the keys. */
@NullMarked
class KeysWithoutLimitsTest extends PlayedLeader {
  @Test
  @DisplayName("a leader of this release gets the command at once, and no other one waits for it")
  void leaderWithoutKeys() {
    node.workers.runAll();
    // The node's own ping has the features of this release.
    ExtensionMessage ping = sent(ExtensionMessage.class).get(0);
    node.transport.deliver(
        new ExtensionMessage(ping.log(), B, A, 0, ExtensionKinds.PING, ping.content()));
    follow();
    TrackedRequest<Applied<String>> keyed = proposeBoth();

    commitForwarded();
    assertThat(keyed.failure())
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("call RaftNode.Builder.keys on all servers");
    assertThat(node.applied).containsExactly("plain");
  }

  @Test
  @DisplayName("a new leader of preview 9 gets the command behind its limits")
  void limitsOfPreview9() {
    follow();
    proposeBoth();
    assertThat(sent(Propose.class)).isEmpty();

    commit(EntryKind.EXTENSION, new KeyLimits(1_000, 10).toBytes());
    node.workers.pass(PAUSE);
    commitForwarded();
    assertThat(node.applied).containsExactly("keyed", "plain");
  }

  @Test
  @DisplayName("the wait ends if a leader of preview 9 appends no limits")
  void preview9WithoutLimits() {
    follow();
    TrackedRequest<Applied<String>> keyed = proposeBoth();
    for (long waited = 0; waited < CommandOrder.LIMITS_NANOS; waited += PAUSE) {
      commit(EntryKind.NO_OP, Bytes.EMPTY);
      node.workers.pass(PAUSE);
    }

    commitForwarded();
    assertThat(keyed.failure()).isInstanceOf(UnavailableException.class);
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
