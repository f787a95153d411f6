// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The time between the heartbeats of a leader. */
class RegularHeartbeatTest {
  private static RaftCore leader(long now) {
    RaftCore core = new RaftCore(
        GroupId.FIRST,
        A,
        Server.options().with(options -> options.quiescence = true),
        InitialState.of(RecoveredLog.bootstrap(voters(A, B))),
        new SplittableRandom(7),
        now);
    core.step(now, new Input.ElectionTimeout());
    persist(core, now);
    core.step(now, new Input.Received(new RequestVoteResponse(LogId.FIRST, B, A, 1, true, 0)));
    return core;
  }

  private static List<Message> persist(RaftCore core, long now) {
    List<Effect> effects = core.flush(now);
    for (Effect effect : effects) {
      if (effect instanceof Effect.Persist persist) {
        core.step(now, new Input.Persisted(persist.sequence()));
      }
    }
    return sent(effects);
  }

  /** Returns the number of heartbeats within this time, none of which is answered. */
  private static int unanswered(RaftCore core, long from, long time) {
    int count = 0;
    for (long now = from; now < from + time; now += T / 100) {
      core.step(now, new Input.TimePassed());
      count += persist(core, now).size();
    }
    return count;
  }

  @Test
  @DisplayName("a leader repeats an unanswered heartbeat before the follower's timeout ends")
  void shortTimeoutOfFollower() {
    RaftCore core = leader(0);
    AppendEntries first = (AppendEntries) persist(core, 0).get(0);
    core.step(
        0,
        new Input.Received(new AppendEntriesResponse(
            LogId.FIRST,
            B,
            A,
            1,
            first.session(),
            first.round(),
            new Accepted(1),
            0,
            new ReportBuilder().electionTimeoutNanos(T / 10).build())));
    persist(core, 0);
    unanswered(core, 0, T / 10);
    assertThat(unanswered(core, T / 10, T / 10)).isGreaterThanOrEqualTo(2);
  }

  @Test
  @DisplayName("a leader sends heartbeats if the clock shows a negative time")
  void negativeTime() {
    RaftCore core = leader(-100 * T);
    persist(core, -100 * T);
    assertThat(unanswered(core, -100 * T, T)).isGreaterThanOrEqualTo(2);
  }
}
