// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The end of the lease, up to which a driver may answer reads without asking the core. */
class LeaseEndTest {
  private static Server leader(boolean lease) {
    return new Server(
            Server.options(1, 1 << 20).with(options -> {
              options.checkQuorum = true;
              options.stickiness = true;
              options.leaseShare = lease ? 0.9 : 0;
            }),
            RecoveredLog.bootstrap(voters(A, B, C)))
        .becomeLeader();
  }

  /** Lets a follower answer a new heartbeat with a promise. */
  private static void promise(Server leader, NodeId follower, long disk) {
    leader.pass(T / 10);
    AppendEntries heartbeat = (AppendEntries) sent(leader.flush()).stream()
        .filter(message -> message.to().equals(follower))
        .findFirst()
        .orElseThrow();
    leader.receive(new AppendEntriesResponse(
        LogId.FIRST,
        follower,
        A,
        1,
        heartbeat.session(),
        heartbeat.round(),
        new Accepted(leader.core.status().last().index()),
        disk,
        new FollowerReport(0, 0, false, T, T)));
    leader.flush();
  }

  @Test
  @DisplayName("only a leader with leases that has committed an entry has a lease")
  void whoHasOne() {
    assertThat(new Server().core.leaseEnd()).isZero();
    for (boolean lease : List.of(false, true)) {
      Server leader = leader(lease);
      assertThat(leader.core.leaseEnd()).isZero();

      promise(leader, B, 0);
      assertThat(leader.core.leaseEnd() > leader.now).isEqualTo(lease);
    }
  }

  @Test
  @DisplayName("there is no lease while the state machine has not received a committed entry")
  void behind() {
    Server leader = leader(true);
    promise(leader, B, 0);
    leader.propose("x");
    leader.settle();
    promise(leader, B, 0);

    assertThat(leader.core.status().commitIndex()).isEqualTo(2);
    assertThat(leader.core.leaseEnd()).isZero();
  }

  @Test
  @DisplayName("a leader whose state has diverged has no lease")
  void diverged() {
    Server leader = leader(true);
    promise(leader, B, 0);
    assertThat(leader.core.leaseEnd()).isPositive();
    leader.outvote();
    promise(leader, B, 0);

    assertThat(leader.core.isDivergedAndNotChosen()).isTrue();
    assertThat(leader.core.leaseEnd()).isZero();
  }

  @Test
  @DisplayName("the promise of a voter that has lost its disk does not count")
  void lostDisk() {
    Server leader = leader(true);
    promise(leader, B, 40);
    assertThat(leader.core.leaseEnd()).isPositive();
    leader.receive(new AppendEntriesResponse(
        LogId.FIRST, B, A, 1, 1, 0, new Accepted(0), 80, FollowerReport.NONE));

    assertThat(leader.core.leaseEnd()).isZero();
  }
}
