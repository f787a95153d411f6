// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.sentAfterWrite;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Input;
import io.quorate.message.types.RequestVote;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Servers without election timers, for clusters in which another system chooses the leader. */
class ElectionTimersTest {
  private static Server withoutTimers(long now) {
    CoreOptions options = Server.options().with(changed -> {
      changed.checkQuorum = true;
      changed.electionTimers = false;
    });
    Server server = new Server(options, RecoveredLog.bootstrap(voters(A, B, C)));
    server.now = now;
    return server;
  }

  @Test
  @DisplayName("a server without election timers does not campaign by itself")
  void neverByItself() {
    // The clock can start anywhere, so the time may be negative.
    for (long now : new long[] {-1L << 62, -T, 0, 1, T, 1L << 62}) {
      Server server = withoutTimers(now);
      server.step(new Input.TimePassed());
      assertThat(server.flush()).as("at %d", now).isEmpty();
      assertThat(server.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
      assertThat(server.core.status().role()).isEqualTo(RaftRole.FOLLOWER);
    }
  }

  @Test
  @DisplayName("a server without election timers does not campaign after it has lost its leader")
  void neverAfterALostLeader() {
    Server server = withoutTimers(0);
    server.receiveAppend(B, 1, EntryId.NONE, 0);
    server.flush();
    server.completeWrites();
    server.receiveVoteRequest(C, 2, EntryId.NONE);
    server.flush();
    server.completeWrites();
    assertThat(server.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    server.now = 1_000 * T;
    server.step(new Input.TimePassed());
    server.flush();
    assertThat(server.core.status().role()).isEqualTo(RaftRole.FOLLOWER);
    assertThat(server.core.status().term()).isEqualTo(2);
  }

  @Test
  @DisplayName("a candidate without election timers still wakes up to notice its removal")
  void removedCandidate() {
    Server server = withoutTimers(0);
    server.receiveAppend(
        B,
        1,
        EntryId.NONE,
        0,
        new LogEntry(1, 1, EntryKind.CONFIGURATION, voters(B, C).toBytes()));
    server.settle();
    server.receive(new TimeoutNow(LogId.FIRST, B, A, 1));
    server.settle();
    server.pass(T);

    assertThat(server.core.role()).isEqualTo(RaftRole.CANDIDATE);
    assertThat(server.core.nextDeadline()).isEqualTo(2 * T);
  }

  @Test
  @DisplayName("a server without election timers campaigns once for each request")
  void onRequest() {
    Server server = withoutTimers(0).becomeLeader();
    assertThat(server.core.status().role()).isEqualTo(RaftRole.LEADER);
    server.now = 2 * T;
    server.step(new Input.TimePassed());
    server.flush();
    assertThat(server.core.status().role())
        .as("after a time without answers")
        .isEqualTo(RaftRole.FOLLOWER);
    assertThat(server.core.nextDeadline()).isEqualTo(Long.MAX_VALUE);

    server.step(new Input.ElectionTimeout());
    assertThat(sentAfterWrite(server.flush())).hasSize(2).allMatch(RequestVote.class::isInstance);
    server.completeWrites();
    server.now = 50 * T;
    server.step(new Input.TimePassed());
    assertThat(sent(server.flush())).isEmpty();
    assertThat(server.core.status().term()).isEqualTo(2);
  }

  @Test
  @DisplayName("a server without election timers campaigns when its leader hands over to it")
  void whenHandedOver() {
    Server server = withoutTimers(0);
    server.receiveAppend(B, 1, EntryId.NONE, 0);
    server.flush();
    server.completeWrites();
    server.receive(new TimeoutNow(LogId.FIRST, B, A, 1));

    assertThat(sentAfterWrite(server.flush()))
        .hasSize(2)
        .allSatisfy(ask -> assertThat(((RequestVote) ask).transfer()).isTrue());
  }
}
