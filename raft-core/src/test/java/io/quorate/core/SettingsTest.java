// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.InitialState;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Options and stored data with which a core does not start, and the text form of its status. */
class SettingsTest {
  private static CoreOptions options(
      long heartbeat, int appends, boolean checkQuorum, boolean stickiness, double lease) {
    return CoreOptions.defaults(1000, 100).with(options -> {
      options.heartbeatInterval = heartbeat;
      options.maxInflightAppends = appends;
      options.checkQuorum = checkQuorum;
      options.stickiness = stickiness;
      options.leaseShare = lease;
    });
  }

  @ParameterizedTest
  @DisplayName("invalid options cause an exception that names the reason")
  @CsvSource({
    "0, 1, true, true, 0, heartbeat",
    "1000, 1, true, true, 0, heartbeat",
    "100, 0, true, true, 0, maxInflightAppends",
    "100, 1, true, true, -1, lease",
    "100, 1, true, true, 1, lease",
    "100, 1, false, true, 0.9, lease",
    "100, 1, true, false, 0.9, lease",
  })
  void refused(
      long heartbeat,
      int appends,
      boolean checkQuorum,
      boolean stickiness,
      double lease,
      String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options(heartbeat, appends, checkQuorum, stickiness, lease))
        .withMessageContaining(reason);
  }

  @Test
  @DisplayName("the options accept the highest and the lowest valid values")
  void validLimits() {
    assertThat(options(999, 1, true, true, 0.999).lease()).isTrue();
    assertThat(options(1, 1, false, false, 0).lease()).isFalse();
  }

  private static InitialState startingPoint(@Nullable Integer snapshot, long lastApplied) {
    RecoveredLog log = new RecoveredLog(
        new HardState(1, null, 10), base(10), 12, List.of(new EntryId(11, 1)), List.of());
    return new InitialState(log, snapshot == null ? null : base(snapshot), lastApplied);
  }

  private static SnapshotMetadata base(int index) {
    return new SnapshotMetadata(new EntryId(index, 1), voters(A, B), 0);
  }

  @Test
  @DisplayName("a server does not start if the snapshot before its log is missing")
  void snapshotLost() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> startingPoint(null, 10))
        .withMessageContaining("missing");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> startingPoint(9, 10))
        .withMessageContaining("9/1");
    assertThat(startingPoint(10, 10)).isNotNull();
    assertThat(startingPoint(12, 12)).isNotNull();
  }

  @Test
  @DisplayName("a server does not start if its state machine is behind or ahead of its log")
  void stateOutsideLog() {
    for (long lastApplied : new long[] {9, 13}) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> startingPoint(10, lastApplied))
          .withMessageContaining("index " + lastApplied);
    }
  }

  @Test
  @DisplayName("the state machine starts with the snapshot that precedes the log")
  void beginsWithSnapshot() {
    InitialState start = InitialState.of(startingPoint(10, 10).log());
    assertThat(start.lastApplied()).isEqualTo(10);
    assertThat(start.snapshot()).isEqualTo(base(10));
  }

  @Test
  @DisplayName("the status is printed on one line")
  void prints() {
    assertThat(status(RaftRole.LEARNER, false, false)).startsWith("a learner t1 vote=none");
    assertThat(status(RaftRole.FOLLOWER, true, false)).contains(" removed]");
    assertThat(status(RaftRole.FOLLOWER, false, true)).contains(" lostDisk]");
    // A demoted leader stays the leader until its demotion is committed.
    assertThat(status(RaftRole.LEADER, false, false)).startsWith("a leader ");
  }

  private static String status(RaftRole role, boolean removed, boolean lostDisk) {
    return new CoreStatus(
            LogId.FIRST,
            A,
            role,
            1,
            null,
            null,
            EntryId.NONE,
            EntryId.NONE,
            0,
            0,
            0,
            voters(A, B),
            0,
            EntryId.NONE,
            removed,
            lostDisk,
            false,
            0,
            List.of(),
            null)
        .toString();
  }
}
