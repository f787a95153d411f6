// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.TransferRequest;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The choice of a new leader if a transfer names no target. */
class LeadershipTransferTest {
  private record ToAnyVoter() implements TransferRequest {
    @Override
    public @Nullable NodeId target() {
      return null;
    }
  }

  private record RemoveC() implements ChangeRequest {
    @Override
    public MembershipChange change() {
      return MembershipChange.NONE.remove(C);
    }
  }

  private final Server server = new Server().becomeLeader();

  @Test
  @DisplayName("a leader does not choose a voter that has missed three heartbeats")
  void silentVoter() {
    server.receiveAccepted(B, 1);
    server.receiveAccepted(C, 1);
    server.propose("x");
    server.flush();
    server.receiveAccepted(B, 2);
    server.flush();
    server.now += 4 * T / 10;
    server.receiveAccepted(C, 1);
    server.step(new Input.Transfer(new ToAnyVoter()));
    server.flush();
    server.receiveAccepted(C, 2);

    List<Message> messages = sent(server.flush());
    assertThat(messages)
        .filteredOn(TimeoutNow.class::isInstance)
        .singleElement()
        .satisfies(message -> assertThat(message.to()).isEqualTo(C));
  }

  @Test
  @DisplayName("a transfer fails at once if no other voter answers")
  void nobodyAnswers() {
    server.now += 4 * T / 10;
    server.step(new Input.Transfer(new ToAnyVoter()));
    assertThat(only(Effect.TransferEnded.class, server.flush()))
        .singleElement()
        .satisfies(ended -> assertThat(ended.failure()).isEqualTo("no other voter answers"));
  }

  /** Asks b to start an election. Then b reports its disk and a failed command. */
  private void transferToB() {
    server.receiveAccepted(B, 1);
    server.flush();
    server.step(new Input.Applied(1));
    server.step(new Input.Transfer(new ToAnyVoter()));
    assertThat(sent(server.flush())).anyMatch(TimeoutNow.class::isInstance);
    answerOfB(1, new FollowerReport(0, 1, false, 0, 0));
  }

  private void answerOfB(long matchIndex, FollowerReport report) {
    server.receive(new AppendEntriesResponse(
        LogId.FIRST, B, A, 1, 1, 0, new Accepted(matchIndex), 40, report));
  }

  @Test
  @DisplayName("T1: a leader appends nothing after it has asked its successor to start an election")
  void appendsNothing() {
    transferToB();
    server.step(new Input.Change(new RemoveC()));
    server.step(new Input.TimePassed());
    server.flush();
    assertThat(server.core.status().last().index()).isEqualTo(1);
  }

  @Test
  @DisplayName("T2: a leader appends the delayed entries after a transfer has failed")
  void appendsLater() {
    transferToB();
    server.step(new Input.Change(new RemoveC()));
    server.flush();
    server.now += T;
    server.step(new Input.TimePassed());
    server.flush();
    server.completeWrites();
    answerOfB(server.core.status().last().index(), FollowerReport.NONE);
    server.flush();
    assertThat(server.core.status().configuration().voters()).containsExactly(A, B);
  }
}
