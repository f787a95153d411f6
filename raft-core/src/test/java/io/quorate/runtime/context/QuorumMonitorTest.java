// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.RaftRole;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader whose log begins after entry 5 and has committed entry 9. C waits for a snapshot. */
class QuorumMonitorTest {
  private static final long T = 100;

  private final QuorumMonitor watch = new QuorumMonitor(T);

  private static CoreStatus leader(long last, long stalled, FollowerStatus b) {
    FollowerStatus c = new FollowerStatus(C, "snapshot", 0, 1, true, false, false, null, 10 * T);
    return new CoreStatus(
        LogId.FIRST,
        A,
        RaftRole.LEADER,
        1,
        A,
        A,
        new EntryId(5, 1),
        new EntryId(last, 1),
        last,
        9,
        9,
        ClusterConfiguration.ofVoters(List.of(A, B, C)),
        0,
        new EntryId(5, 1),
        false,
        false,
        false,
        stalled,
        List.of(b, c),
        null);
  }

  private static FollowerStatus b(long heardAt, boolean isFull) {
    return new FollowerStatus(B, "replicate", 9, 10, false, false, isFull, null, heardAt);
  }

  @Test
  @DisplayName("the quorum is short if the other follower is silent or full, or an outcome is open")
  void missingFollower() {
    assertThat(watch.isShort(leader(9, 0, b(T, false)), T)).isFalse();
    assertThat(watch.isShort(leader(9, 0, b(0, false)), T)).isTrue();
    assertThat(watch.isShort(leader(9, 0, b(T, true)), T)).isTrue();
    assertThat(watch.isShort(leader(9, 9, b(T, false)), T)).isTrue();
  }

  @Test
  @DisplayName("the quorum is short if the other follower answers, but stores nothing")
  void hangingFollower() {
    assertThat(watch.isShort(leader(10, 0, b(T, false)), T)).isFalse();
    assertThat(watch.isShort(leader(11, 0, b(2 * T, false)), 2 * T)).isTrue();
    assertThat(watch.isShort(leader(9, 0, b(3 * T, false)), 3 * T)).isFalse();
  }
}
