// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import static io.quorate.model.RaftRole.FOLLOWER;
import static io.quorate.model.RaftRole.LEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The client has written the index 100 in term 2. */
class LastWriteTest {
  private final LastWrite write = new LastWrite();

  LastWriteTest() {
    write.onCompleted(2, 100);
  }

  private long indexAfter(RaftRole role, long term, long last, long commit) {
    write.onStatus(new RaftStatus(
        NodeId.of("a"),
        role,
        term,
        null,
        1,
        last,
        commit,
        commit,
        ClusterConfiguration.EMPTY,
        0,
        0,
        false,
        false,
        false,
        0,
        List.of(),
        null));
    return write.index();
  }

  @Test
  @DisplayName("a lagging follower, a deposed leader and a leader with the index prove no loss")
  void kept() {
    assertThat(indexAfter(FOLLOWER, 3, 50, 50)).isEqualTo(100);
    assertThat(indexAfter(LEADER, 1, 50, 50)).isEqualTo(100);
    assertThat(indexAfter(LEADER, 3, 51, 50)).isEqualTo(100);
    assertThat(indexAfter(LEADER, 4, 101, 90)).isEqualTo(100);
  }

  @Test
  @DisplayName("an idle leader of a later term proves the loss at once")
  void lost() {
    assertThat(indexAfter(LEADER, 9, 50, 50)).isEqualTo(50);
    write.onCompleted(2, 101);
    assertThat(write.index()).isEqualTo(50);
    write.onCompleted(9, 51);
    assertThat(write.index()).isEqualTo(51);
  }

  @Test
  @DisplayName("a busy leader proves the loss when it has committed the log of its first status")
  void lostWhileBusy() {
    assertThat(indexAfter(LEADER, 9, 55, 50)).isEqualTo(100);
    assertThat(indexAfter(LEADER, 9, 65, 60)).isEqualTo(60);
  }
}
