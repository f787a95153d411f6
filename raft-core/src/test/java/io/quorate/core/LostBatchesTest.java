// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.AppendEntries;
import io.quorate.message.AppendEntriesResponse.Refused;
import io.quorate.message.Message;
import io.quorate.model.EntryId;
import io.quorate.model.RecoveredLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader whose link loses messages with entries, while heartbeats and answers pass. */
class LostBatchesTest {
  private final Server leader =
      new Server(Server.options(), RecoveredLog.bootstrap(voters(A, B))).becomeLeader();

  /** Number of entries in each message that had some. */
  private final List<Integer> sizes = new ArrayList<>();

  /** The last index of the follower. */
  private long stored = 1;

  @BeforeEach
  void replicateNoOp() {
    leader.receiveAccepted(B, 1);
    leader.settle();
  }

  private void propose(int count) {
    leader.propose(Collections.nCopies(count, "x").toArray(String[]::new));
  }

  /** Plays the follower, behind a link that loses the messages with such a number of entries. */
  private void run(int heartbeats, IntPredicate isLost) {
    for (int i = 0; i < heartbeats; i++) {
      leader.pass(T / 10);
      ArrayDeque<Message> link = new ArrayDeque<>(sent(leader.settle()));
      for (int delivered = 0; !link.isEmpty(); delivered++) {
        assertThat(delivered).as("messages within one heartbeat").isLessThan(1_000);
        deliver((AppendEntries) link.removeFirst(), isLost);
        link.addAll(sent(leader.settle()));
      }
    }
  }

  private void deliver(AppendEntries append, IntPredicate isLost) {
    if (!append.entries().isEmpty()) {
      sizes.add(append.entries().size());
      if (isLost.test(append.entries().size())) {
        return;
      }
    }
    if (append.previous().index() > stored) {
      leader.receiveAnswer(B, 1, new Refused(append.previous(), new EntryId(stored, 1)));
    } else {
      stored = Math.max(stored, append.lastIndex());
      leader.receiveAccepted(B, append.lastIndex());
    }
  }

  @Test
  @DisplayName("a follower catches up if only single entries arrive")
  void onlySingleEntries() {
    propose(200);
    run(20, size -> size > 1);

    assertThat(stored).isEqualTo(201);
  }

  @Test
  @DisplayName("two losses in a row leave the batches whole")
  void twoLosses() {
    propose(10);
    run(5, size -> sizes.size() <= 2);

    assertThat(sizes).containsExactly(10, 10, 10);
  }

  @Test
  @DisplayName(
      "an entry that never arrives costs one message a heartbeat, and batches return later")
  void entryTooLarge() {
    propose(100);
    run(5, size -> true);
    sizes.clear();
    run(10, size -> true);
    assertThat(sizes).hasSizeBetween(1, 10).containsOnly(1);

    run(2, size -> false);
    assertThat(stored).isEqualTo(101);
    assertThat(sizes).endsWith(1, 16, 16, 4);
  }
}
