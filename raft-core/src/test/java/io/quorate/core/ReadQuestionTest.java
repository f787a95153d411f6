// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The questions that name a disk, as far as the scenarios cannot tell their stories. */
class ReadQuestionTest {
  private static final long DISK = 8;
  private static final ClusterConfiguration MEMBERS =
      Reconfiguration.withDiskIds(voters(A, B, C), new TreeMap<>(Map.of(B, DISK, C, DISK)));

  private final Server leader = new Server(
          Server.options().with(draft -> draft.commitDelay = T / 50),
          RecoveredLog.bootstrap(MEMBERS))
      .becomeLeader();

  ReadQuestionTest() {
    leader.receiveAccepted(B, 1);
    leader.settle();
  }

  private static ReadIndex question(NodeId from, long request) {
    return new ReadIndex(LogId.FIRST, from, A, 1, request, DISK);
  }

  private static Message answer(NodeId to, long request, long index) {
    return new ReadIndexResponse(LogId.FIRST, A, to, 1, request, index);
  }

  private List<Message> after(Message message) {
    leader.receive(message);
    return sent(leader.flush());
  }

  private void assertBeginsRound(Message question) {
    assertThat(after(question)).hasSize(2).hasOnlyElementsOfType(AppendEntries.class);
  }

  private void refuseAcknowledgedEntry(long round) {
    Refused refused = new Refused(new EntryId(1, 1), EntryId.NONE);
    leader.receive(new AppendEntriesResponse(
        LogId.FIRST, B, A, 1, 1, round, refused, DISK, FollowerReport.NONE));
    leader.flush();
  }

  @Test
  void theAskerGetsTheCommitIndexOnceAndBeforeTheAnswer() {
    List<Message> messages = after(question(B, 7));

    assertThat(messages).hasSize(2).endsWith(answer(B, 7, 1));
    assertThat(((AppendEntries) messages.get(0)).leaderCommit()).isEqualTo(1);
    assertThat(after(question(B, 8))).containsExactly(answer(B, 8, 1));
  }

  @Test
  void anAskerWhoseProbeIsUnansweredGetsAHeartbeat() {
    assertThat(after(question(C, 7)))
        .hasExactlyElementsOfTypes(AppendEntries.class, ReadIndexResponse.class);
  }

  @Test
  void aQuestionWithoutADiskNeedsARound() {
    assertBeginsRound(new ReadIndex(LogId.FIRST, B, A, 1, 7, 0));
  }

  @Test
  void eachCallBeginsARound() {
    for (int round = 1; round <= 2; round++) {
      assertBeginsRound(new Call(LogId.FIRST, B, A, 1));
      leader.receiveAccepted(B, 1, round);
      assertThat(sent(leader.flush())).containsExactly(answer(B, 0, 1));
    }
  }

  @Test
  void aDiskThatMayBeAnOlderCopyConfirmsNothing() {
    refuseAcknowledgedEntry(0);

    assertBeginsRound(question(B, 7));
  }

  @Test
  void anOlderCopyOfTheDiskConfirmsNothing() {
    refuseAcknowledgedEntry(0);
    refuseAcknowledgedEntry(1);

    assertBeginsRound(question(B, 7));
  }

  @Test
  void aLeaderThatStepsDownBeforeItsAnswerRefuses() {
    leader.receive(question(B, 7));
    leader.step(new Input.StepDown());

    assertThat(sent(leader.flush())).containsExactly(answer(B, 7, -1));
  }

  @Test
  void aBusyFollowerRepeatsItsNewestQuestion() {
    Server follower = new Server();
    follower.receiveAppend(B, 1, EntryId.NONE, 0);
    follower.settle();
    for (String read : List.of("first", "second")) {
      follower.step(new Input.Reads(List.of(new Server.Read(read))));
      follower.pass(T / 10);
    }

    List<Message> messages = sent(follower.flush());
    long newest = ((ReadIndex) messages.get(1)).request();
    assertThat(messages).hasSize(3).endsWith(new ReadIndex(LogId.FIRST, A, B, 1, newest, 0));
  }
}
