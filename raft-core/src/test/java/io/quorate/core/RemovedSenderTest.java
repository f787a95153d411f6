// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static io.quorate.model.MembershipChange.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Reconfiguration.Impossible;
import io.quorate.core.Server.Change;
import io.quorate.core.Server.Forwarded;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.CommandOutcome;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The server c has sent a command, and is removed before the leader has applied it. */
class RemovedSenderTest {
  private Server server = new Server();

  /** Removes the learner c, which has sent the command at index 2. */
  private void removeSender() throws Impossible {
    server = new Server(
            Server.options().with(options -> options.maxBatchBytes = 1),
            RecoveredLog.bootstrap(Reconfiguration.target(voters(A, B, C), NONE.demote(C))))
        .becomeLeader();
    server.step(new Input.Proposals(List.of(new Forwarded(Bytes.utf8("x"), C))));
    commit(new FollowerReport(1, 0, false, 0, T));
    server.step(new Input.Applied(1));
    server.step(new Input.Change(new Change(NONE.remove(C))));
    commit(new FollowerReport(1, 0, false, 0, T));
  }

  /**
   * Removes c after its report about the command at index 4. It has tried that command early,
   * because it needed the outcome of entry 2, which is entry 5, to try entry 3.
   */
  private void removeSenderAfter(FollowerReport report) {
    server.becomeLeader();
    server.propose("refused");
    server.propose("refused");
    server.step(new Input.Proposals(List.of(new Forwarded(Bytes.utf8("x"), C))));
    commit(new FollowerReport(1, 0, false, 0, T));
    for (long command = 2; command <= 3; command++) {
      server.step(new Input.ApplyFailed(command, "refused"));
      FollowerReport fails = new FollowerReport(command - 1, command, false, 0, T);
      commit(fails);
      commit(fails);
    }
    server.receiveReport(C, 6, report);
    server.step(new Input.Change(new Change(NONE.remove(C).simple())));
    commit(new FollowerReport(3, 0, false, 0, T));
    assertThat(server.core.status().configuration().members()).containsExactly(A, B);
  }

  /** Lets the leader fail on the command at index 4, and returns the outcomes that it appends. */
  private List<CommandOutcome> outcomesAfter(FollowerReport ofOtherVoter) {
    server.step(new Input.ApplyFailed(4, "too new"));
    server.receiveReport(B, server.core.status().last().index(), ofOtherVoter);
    return only(Effect.Persist.class, server.settle()).stream()
        .flatMap(persist -> persist.entries().stream())
        .map(entry -> CommandOutcome.fromBytes(entry.payload()))
        .toList();
  }

  private void commit(FollowerReport report) {
    server.settle();
    server.receiveReport(B, server.core.status().last().index(), report);
    server.settle();
  }

  private List<Long> commitsForSender() {
    return sent(server.settle()).stream()
        .filter(message -> message.to().equals(C))
        .map(message -> ((AppendEntries) message).leaderCommit())
        .toList();
  }

  @Test
  @DisplayName("C11: a sender that is added again does not apply its command before the leader")
  void waitsForLeader() throws Impossible {
    removeSender();
    server.step(new Input.Change(new Change(NONE.addLearner(C))));

    assertThat(commitsForSender()).containsOnly(1L);
  }

  @Test
  @DisplayName("C11: a sender that is added again does not apply its command without the outcome")
  void waitsForOutcome() throws Impossible {
    removeSender();
    FollowerReport fails = new FollowerReport(1, 2, false, 0, T);
    server.step(new Input.ApplyFailed(2, "refused"));
    commit(fails);
    commit(fails);
    server.step(new Input.Applied(4));
    server.step(new Input.Change(new Change(NONE.addLearner(C))));
    server.settle();

    server.receiveAnswer(C, 3, new Refused(new EntryId(5, 1), new EntryId(2, 1)));

    assertThat(commitsForSender()).containsOnly(1L);
  }

  @Test
  @DisplayName("another new member does not wait for the leader")
  void otherMember() throws Impossible {
    removeSender();
    server.step(new Input.Change(new Change(NONE.addLearner(NodeId.of("d")))));

    assertThat(sent(server.settle()))
        .extracting(message -> ((AppendEntries) message).leaderCommit())
        .containsOnly(3L);
  }

  @Test
  @DisplayName("C11: the success of a sender still counts after it is added again")
  void successCounts() {
    removeSenderAfter(new FollowerReport(4, 0, false, 0, T));
    server.step(new Input.Change(new Change(NONE.addLearner(C))));
    server.settle();

    assertThat(outcomesAfter(new FollowerReport(3, 4, false, 0, T)))
        .containsExactly(new CommandOutcome(4, false, ""));
  }

  @Test
  @DisplayName("C11: the cluster does not wait for a removed sender that has reported its failure")
  void failureCounts() {
    removeSenderAfter(new FollowerReport(3, 4, false, 0, T));

    assertThat(outcomesAfter(new FollowerReport(3, 0, true, 0, T)))
        .containsExactly(new CommandOutcome(4, true, "too new"));
  }
}
