// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.RequestVote;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader whose disk hangs, and followers that make no progress. */
class LeaderHealthTest {
  private static final long STALL = 3 * T;

  private static CoreOptions stalling(boolean lease) {
    return Server.options().with(options -> {
      options.checkQuorum = true;
      options.stickiness = true;
      options.leaseShare = lease ? 0.9 : 0;
      options.maxWriteStall = STALL;
    });
  }

  private static Server leading(boolean lease) {
    Server server =
        new Server(stalling(lease), RecoveredLog.bootstrap(voters(A, B, C))).becomeLeader();
    server.receiveAccepted(B, 1);
    server.receiveAccepted(C, 1);
    server.flush();
    return server;
  }

  /**
   * Lets time pass. Both followers answer each message, but the leader's disk completes no write.
   */
  private static void advanceTime(Server server, long time) {
    for (long end = server.now + time; server.now < end; ) {
      assertThat(server.core.nextDeadline()).isGreaterThan(server.now);
      server.now = Math.min(end, server.core.nextDeadline());
      server.step(new Input.TimePassed());
      answerAll(server);
    }
  }

  private static void answerAll(Server server) {
    List<Message> messages = sent(server.flush());
    while (!messages.isEmpty()) {
      for (Message message : messages) {
        if (message instanceof AppendEntries append) {
          server.receiveAccepted(append.to(), append.lastIndex(), append.round());
        }
      }
      messages = sent(server.flush());
    }
  }

  @Test
  @DisplayName("Q18: a leader whose disk hangs steps down although all followers answer")
  void hangingDisk() {
    Server server = leading(false);
    server.propose("x");
    answerAll(server);
    advanceTime(server, STALL - T);
    server.propose("y");
    answerAll(server);
    advanceTime(server, T - 1);
    assertThat(server.core.status().role()).isEqualTo(RaftRole.LEADER);
    assertThat(server.core.status().commitIndex())
        .as("with the copies of the followers")
        .isEqualTo(3);

    server.now++;
    server.step(new Input.TimePassed());
    assertThat(only(Effect.SteppedDown.class, server.flush()))
        .singleElement()
        .satisfies(stepped -> assertThat(stepped.reason()).contains("disk"));
    assertThat(server.core.status().role()).isEqualTo(RaftRole.FOLLOWER);
  }

  @Test
  @DisplayName("Q18: a server whose disk hangs answers no reads and asks for no votes")
  void hangingDiskEndsLease() {
    Server server = leading(true);
    advanceTime(server, T / 2);
    server.propose("x");
    answerAll(server);
    advanceTime(server, STALL + 1);
    server.read("r");
    assertThat(only(Effect.ReadsFailed.class, server.flush())).hasSize(1);

    for (int i = 0; i < 10; i++) {
      server.now = Math.max(server.now, server.core.nextDeadline());
      server.step(new Input.TimePassed());
      assertThat(sent(server.flush())).noneMatch(RequestVote.class::isInstance);
    }
    assertThat(server.core.status().term()).as("after a single campaign").isEqualTo(2);
  }

  @Test
  @DisplayName("Q18: a leader with a slow disk does not step down")
  void slowDisk() {
    Server server = leading(false);
    for (int i = 0; i < 5; i++) {
      server.propose("x" + i);
      answerAll(server);
      advanceTime(server, STALL - 1);
      server.completeWrites();
      server.flush();
    }
    advanceTime(server, 10 * STALL);
    assertThat(server.core.status().role()).isEqualTo(RaftRole.LEADER);
  }

  @Test
  @DisplayName("R12: a leader probes a follower that refuses messages and accepts no new entries")
  void stuckFollower() {
    Server server = new Server().becomeLeader();
    server.receiveAccepted(B, 1);
    server.receiveAccepted(C, 1);
    server.propose("x");
    server.flush();
    server.receiveAccepted(C, 2);
    server.flush();
    // This refusal is too old to say where the follower's log ends.
    AppendEntriesResponse old = new AppendEntriesResponse(
        LogId.FIRST,
        B,
        A,
        1,
        1,
        0,
        new AppendEntriesResponse.Refused(EntryId.NONE, EntryId.NONE),
        0,
        new FollowerReport(1, 0, false, 0, 0));
    server.now += 2 * T - 1;
    server.receive(old);
    assertThat(appendsToB(server.flush()))
        .as("messages that only check whether the last entry has arrived")
        .allSatisfy(append -> assertThat(append.entries()).isEmpty());

    server.now++;
    server.receiveAccepted(B, 1);
    assertThat(appendsToB(server.flush()))
        .as("messages after an accepted heartbeat, behind which the entry may still be on its way")
        .allSatisfy(append -> assertThat(append.entries()).isEmpty());

    server.receive(old);
    assertThat(appendsToB(server.flush())).singleElement().satisfies(append -> {
      assertThat(append.previous()).isEqualTo(new EntryId(1, 1));
      assertThat(append.entries()).hasSize(1);
    });
    server.receiveAccepted(B, 1);
    server.receiveAccepted(B, 2);
    server.flush();
    assertThat(server.core.status().progress().get(0).state()).isEqualTo("replicate");
  }

  @Test
  @DisplayName("R12: a leader does not probe a follower that has all entries")
  void idleFollower() {
    Server server = new Server().becomeLeader();
    server.receiveAccepted(B, 1);
    server.receiveAccepted(C, 1);
    server.flush();
    for (int i = 0; i < 100; i++) {
      server.now += T / 10;
      server.step(new Input.TimePassed());
      server.receiveAccepted(B, 1);
      assertThat(appendsToB(server.flush())).hasSize(1);
      assertThat(server.core.status().progress().get(0).state()).isEqualTo("replicate");
    }
  }

  private static List<AppendEntries> appendsToB(List<Effect> effects) {
    return sent(effects).stream()
        .filter(message -> message.to().equals(B))
        .map(AppendEntries.class::cast)
        .toList();
  }
}
