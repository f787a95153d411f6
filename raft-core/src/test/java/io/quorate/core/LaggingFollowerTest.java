// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.storedLog;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Server.Change;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader of term 2 whose log begins after entry 2, and a follower c that has no entries. */
class LaggingFollowerTest {
  private final Server server = new Server(
      Server.options(), new InitialState(storedLog(new HardState(1, null, 2), 1, 1), null, 2));

  LaggingFollowerTest() {
    server.compact(2);
    server.becomeLeader();
    server.receiveAccepted(B, 3);
    server.flush();
  }

  private List<Effect> refuse(FollowerReport report) {
    server.receive(new AppendEntriesResponse(
        LogId.FIRST, C, A, 2, 2, 0, new Refused(new EntryId(2, 1), EntryId.NONE), 0, report));
    return server.flush();
  }

  private static FollowerReport wrongState(boolean diskFull) {
    return new ReportBuilder()
        .needsSnapshot(true)
        .electionTimeoutNanos(T)
        .diskFull(diskFull)
        .build();
  }

  @Test
  @DisplayName("a follower that lags and has a wrong state gets one snapshot for both")
  void oneSnapshot() {
    assertThat(only(Effect.SendSnapshot.class, refuse(wrongState(false)))).hasSize(1);
  }

  @Test
  @DisplayName("a follower with a wrong state gets no snapshot while its disk is full")
  void fullDisk() {
    assertThat(only(Effect.SendSnapshot.class, refuse(wrongState(true)))).isEmpty();
  }

  @Test
  @DisplayName("a follower that is being removed gets no snapshot")
  void leaving() {
    server.step(new Input.Change(new Change(MembershipChange.NONE.remove(C))));

    assertThat(only(Effect.SendSnapshot.class, refuse(FollowerReport.NONE))).isEmpty();
  }

  @Test
  @DisplayName("the failure of a command that a snapshot will replace gets no outcome")
  void oldFailure() {
    refuse(new FollowerReport(0, 1, false, 0, T));

    assertThat(server.core.status().last().index()).isEqualTo(3);
  }

  @Test
  @DisplayName("progress of a snapshot counts only in the present session")
  void snapshotProgress() {
    refuse(FollowerReport.NONE);
    server.now = 50;
    server.step(new Input.SnapshotProgress(C, 99, 1, 2));
    assertThat(server.core.healthFacts().progressAt()).containsEntry(C, 0L);

    server.step(new Input.SnapshotProgress(C, 2, 1, 2));
    assertThat(server.core.healthFacts().progressAt()).containsEntry(C, 50L);
  }

  /** Returns the time from a failed snapshot for a stuck, full disk of c to the next one. */
  private long pauseAfterFailure(boolean isOtherUp) {
    long failedAt = -1;
    while (true) {
      server.pass(T / 2);
      if (isOtherUp) {
        server.receiveAccepted(B, 3);
      }
      if (!only(Effect.SendSnapshot.class, refuse(wrongState(true))).isEmpty()) {
        if (failedAt >= 0) {
          return server.now - failedAt;
        }
        server.step(new Input.SnapshotFailed(C, 2));
        failedAt = server.now;
      }
      assertThat(server.now).isLessThan(100 * T);
    }
  }

  @Test
  @DisplayName("a snapshot for a full disk is repeated late while a quorum has room")
  void longPause() {
    assertThat(pauseAfterFailure(true)).isEqualTo(40 * T);
  }

  @Test
  @DisplayName("S25: a snapshot for a full disk is repeated soon if the quorum needs the follower")
  void shortPause() {
    assertThat(pauseAfterFailure(false)).isEqualTo(2 * T);
  }
}
