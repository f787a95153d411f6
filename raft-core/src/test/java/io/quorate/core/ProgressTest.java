// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.B;
import static io.quorate.core.Server.T;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Outbox;
import io.quorate.core.progress.FollowerContact;
import io.quorate.core.progress.Progress;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.StateDifference;
import io.quorate.model.StateDigest;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Questions that a leader asks about a follower that has its log of two entries. */
class ProgressTest {
  private static Progress upToDate() {
    Progress follower = new Progress(B, 1, 3, Server.options(), 0);
    follower.onAccepted(2, 0, 0);
    return follower;
  }

  private static boolean hasAllAfter(Consumer<Progress> event) {
    Progress follower = upToDate();
    event.accept(follower);
    return follower.hasAll(2);
  }

  @Test
  @DisplayName(
      "G5: a follower that needs a snapshot, leaves or has lost its disk does not have all")
  void hasAll() {
    assertThat(upToDate().hasAll(2)).isTrue();
    assertThat(upToDate().hasAll(3)).isFalse();
    assertThat(hasAllAfter(follower -> follower.snapshot.onSentToKeep(2))).isTrue();
    assertThat(hasAllAfter(follower -> follower.snapshot.onSent(2))).isFalse();
    assertThat(hasAllAfter(follower -> follower.setLeaving(true))).isFalse();
    assertThat(hasAllAfter(follower -> follower.disk.onOlderDisk())).isFalse();
    assertThat(hasAllAfter(
            follower -> follower.contact.onAnswer(0, new FollowerReport(1, 0, true, 0, T), 0, 0)))
        .isFalse();
  }

  @Test
  @DisplayName("a commit beyond the entries that the follower has received needs no message")
  void commitBeyond() {
    Progress follower = upToDate();
    follower.onHeartbeatSent(2, 0);

    assertThat(follower.commitDeadline(3)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  @DisplayName("a state that differs where it was equal before may differ from the first entry on")
  void differsAgain() {
    FollowerContact contact = upToDate().contact;
    contact.comparison.onDigest(new StateDigest(2, 7));
    contact.comparison.onCompared(true);
    contact.comparison.onCompared(false);

    assertThat(contact.difference()).isEqualTo(new StateDifference(1, 2));
  }

  @Test
  @DisplayName("a follower that needs a snapshot replicates again only when it has reached the log")
  void leavesSnapshotMode() {
    Progress follower = new Progress(B, 1, 1, Server.options(), 0);
    follower.awaitSnapshot();
    follower.onAccepted(4, 5, 0);
    assertThat(follower.mode()).isEqualTo("snapshot");

    follower.onAccepted(5, 5, 0);
    assertThat(follower.mode()).isEqualTo("replicate");
  }

  @Test
  @DisplayName("a snapshot is not cancelled while the follower waits for it")
  void keepsSnapshot() {
    Progress follower = upToDate();
    follower.awaitSnapshot();
    follower.snapshot.onSent(5);
    follower.cancelNeedlessSnapshot(new Outbox());

    assertThat(follower.snapshot.index()).isEqualTo(5);
  }

  @Test
  @DisplayName("a learner that copies is neglected if it makes no progress, until it has caught up")
  void neglected() {
    Progress follower = upToDate();
    assertThat(follower.relay.neglects(follower, 9, T, 0)).isFalse();
    follower.onAccepted(3, 0, T);
    assertThat(follower.relay.neglects(follower, 9, T, T)).isFalse();
    assertThat(follower.relay.neglects(follower, 9, T, 2 * T)).isTrue();
    follower.onAccepted(4, 0, 3 * T);
    assertThat(follower.relay.neglects(follower, 9, T, 3 * T)).isTrue();
    assertThat(follower.relay.neglects(follower, 4, T, 3 * T)).isFalse();
  }
}
