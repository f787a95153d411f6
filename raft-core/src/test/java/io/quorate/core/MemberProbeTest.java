// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.model.MembershipChange.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.TransferRequest;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Announcement;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The leader asks its members before a requested change of the voters, or a planned transfer. */
class MemberProbeTest {
  private static final long LAST = 21;

  private record Change(MembershipChange change, boolean isChecked) implements ChangeRequest {}

  private record Transfer(@Nullable NodeId target, boolean isPlanned) implements TransferRequest {}

  private final Server server = new Server(
          Server.options().with(options -> options.quiescence = true),
          RecoveredLog.bootstrap(Server.voters(A, B, C)))
      .becomeLeader();

  /** Reports of the followers that answer. One with a full disk stores nothing more. */
  private final Map<NodeId, FollowerReport> running = new TreeMap<>();

  private final List<Effect> effects = new ArrayList<>();

  @BeforeEach
  void applyCommands() {
    for (int i = 1; i < LAST; i++) {
      server.propose("x");
    }
    running.put(B, applied(LAST));
    running.put(C, applied(LAST));
    pass(T / 2);
    server.step(new Input.Applied(LAST));
  }

  private static FollowerReport applied(long index) {
    return new FollowerReport(index, 0, false, 0, 0);
  }

  /** Lets the running followers answer until the leader sends nothing more. */
  private void exchange() {
    for (List<Effect> next = server.settle(); !next.isEmpty(); next = server.settle()) {
      effects.addAll(next);
      sent(next).stream()
          .filter(AppendEntries.class::isInstance)
          .forEach(message -> answer((AppendEntries) message));
    }
  }

  private void answer(AppendEntries append) {
    FollowerReport report = running.get(append.to());
    if (report != null) {
      Accepted result = new Accepted(append.lastIndex());
      server.receive(new AppendEntriesResponse(
          LogId.FIRST, append.to(), A, 1, append.session(), append.round(), result, 0, report));
    }
  }

  private void pass(long time) {
    for (long end = server.now + time; server.now < end; exchange()) {
      server.pass(T / 4);
    }
  }

  private void change(MembershipChange change) {
    server.step(new Input.Change(new Change(change, true)));
    exchange();
  }

  private void transfer(@Nullable NodeId target) {
    server.step(new Input.Transfer(new Transfer(target, true)));
    exchange();
  }

  private List<NodeId> voters() {
    return server.core.status().configuration().voters();
  }

  private String outcomes() {
    return only(Effect.ChangeEnded.class, effects).stream()
        .map(Effect.ChangeEnded::outcome)
        .toList()
        .toString();
  }

  private List<String> failures() {
    return only(Effect.TransferEnded.class, effects).stream()
        .map(ended -> String.valueOf(ended.failure()))
        .toList();
  }

  private List<NodeId> askedToLead() {
    return sent(effects).stream()
        .filter(TimeoutNow.class::isInstance)
        .map(message -> message.to())
        .toList();
  }

  @Test
  @DisplayName("a planned transfer outlasts the loss of its first question")
  void lostQuestion() {
    running.remove(B);
    transfer(B);
    assertThat(askedToLead()).isEmpty();

    running.put(B, applied(LAST));
    pass(T / 4);

    assertThat(askedToLead()).containsExactly(B);
  }

  @Test
  @DisplayName("an answer from just before the request does not count for the new majority")
  void voterHasJustStopped() {
    running.remove(C);
    change(NONE.remove(B));
    pass(3 * T);
    assertThat(outcomes()).contains("GivenUp", "the voters [a, c] need [c]");
    assertThat(voters()).containsExactly(A, B, C);

    change(NONE.remove(C));
    assertThat(voters()).containsExactly(A, B);
  }

  @Test
  @DisplayName("a voter may miss one round")
  void lateAnswer() {
    running.remove(C);
    change(NONE.remove(B));
    pass(T);
    running.put(C, applied(LAST));
    pass(T / 2);
    assertThat(voters()).containsExactly(A, C);
  }

  @Test
  @DisplayName("a caller who insists, and a change that keeps the voters, wait for no answer")
  void withoutCheck() {
    running.remove(C);
    change(NONE.priority(B, 1));
    assertThat(outcomes()).contains("Done");
    server.step(new Input.Change(new Change(NONE.remove(B), false)));
    assertThat(voters()).containsExactly(A, C);
  }

  @Test
  @DisplayName("the end of a joint configuration needs the new majority too")
  void leavesJoint() {
    change(NONE.remove(B).joint().stayJoint());
    running.remove(C);
    change(NONE.leaveJoint());
    pass(3 * T);
    assertThat(server.core.status().configuration().isJoint()).isTrue();

    running.put(C, applied(LAST));
    change(NONE.leaveJoint());
    assertThat(server.core.status().configuration().isJoint()).isFalse();
  }

  @Test
  @DisplayName("a voter with a full disk counts while it has all committed entries")
  void fullDisk() {
    running.put(C, new ReportBuilder().lastApplied(LAST).diskFull(true).build());
    change(NONE.remove(B));
    assertThat(outcomes()).contains("Done");
  }

  @Test
  @DisplayName("a voter that receives no entries because of its full disk does not count")
  void fullAndBehind() {
    running.put(C, new ReportBuilder().lastApplied(LAST).diskFull(true).build());
    pass(T / 4);
    server.propose("y");
    exchange();
    change(NONE.remove(B));
    pass(3 * T);
    assertThat(outcomes()).contains("need [c]");
  }

  @Test
  @DisplayName("a leader keeps its vote until the state machine of another voter has caught up")
  void leaderLeaves() {
    running.put(B, applied(0));
    running.put(C, new FollowerReport(LAST, 0, true, 0, 0));
    change(NONE.remove(A));
    pass(20 * T);
    assertThat(voters()).contains(A);

    running.put(B, applied(LAST));
    pass(T);
    assertThat(askedToLead()).containsExactly(B);
    assertThat(server.core.isRemoved()).isTrue();
  }

  @Test
  @DisplayName("a leader gives up its own removal if no state machine ever catches up")
  void nobodyCatchesUp() {
    running.replaceAll((follower, report) -> applied(1));
    change(NONE.remove(A));
    pass(301 * T);
    assertThat(outcomes()).contains("the state machine of b cannot serve yet: it is 20 entries");
  }

  @Test
  @DisplayName("a witness is no successor of a leader that leaves")
  void onlyWitnessAnswers() {
    server.step(
        new Input.Announced(B, new Announcement("", new TreeMap<>(), Member.EVERY_VERSION)));
    exchange();
    running.remove(C);
    change(NONE.remove(A));
    pass(3 * T);
    assertThat(outcomes()).contains("need [c]");
  }

  @Test
  @DisplayName("a planned transfer waits as long as its target gains, and the leader serves on")
  void targetReplays() {
    running.put(B, applied(0));
    transfer(B);
    for (long index = 1; index < LAST; index++) {
      running.put(B, applied(index));
      pass(T);
    }
    server.read("r");
    exchange();
    assertThat(only(Effect.ReadsReady.class, effects)).hasSize(1);
    assertThat(askedToLead()).isEmpty();

    running.put(B, applied(LAST));
    pass(T / 2);
    assertThat(askedToLead()).containsOnly(B);
    assertThat(failures()).isEmpty();
  }

  @Test
  @DisplayName("a planned transfer fails if its target gains nothing, or does not answer")
  void hopelessTarget() {
    running.put(B, applied(1));
    transfer(B);
    pass(10 * T);
    running.remove(C);
    transfer(C);
    pass(T);
    assertThat(failures())
        .containsExactly(
            "the state machine of b cannot serve yet: it is 20 entries behind, and has not come"
                + " closer for 0 ms",
            "c does not answer, or its disk is full or lost");
    assertThat(askedToLead()).isEmpty();
  }

  @Test
  @DisplayName("a planned transfer to any voter turns to the one that can serve")
  void anyVoter() {
    running.put(B, applied(0));
    transfer(null);
    assertThat(askedToLead()).containsExactly(C);
  }

  @Test
  @DisplayName("a planned transfer to any voter fails when all of them have stopped")
  void noVoter() {
    running.clear();
    transfer(null);
    pass(2 * T);
    assertThat(failures()).singleElement().asString().contains("does not answer");
  }

  @Test
  @DisplayName("requests for the same target wait together, until one for another target comes")
  void replaced() {
    running.replaceAll((follower, report) -> applied(0));
    transfer(B);
    transfer(B);
    transfer(null);
    assertThat(failures()).isEmpty();
    transfer(C);
    assertThat(failures()).hasSize(3).containsOnly("a later request wants c to lead");
  }

  @Test
  @DisplayName("a planned transfer ends with the target's vote, another transfer or the leadership")
  void overtaken() {
    running.put(B, applied(0));
    transfer(B);
    server.step(new Input.Transfer(new Transfer(C, false)));
    exchange();
    pass(T);
    transfer(B);
    change(NONE.demote(B));
    running.put(C, applied(0));
    transfer(C);
    server.step(new Input.StepDown());
    exchange();
    assertThat(failures())
        .contains(
            "leadership is being transferred to c",
            "b is not a voter any more",
            "a does not lead any more");
  }

  @Test
  @DisplayName("an answer that arrives after the end of its round does not begin a transfer")
  void answerAfterItsRound() {
    server.step(new Input.Transfer(new Transfer(B, true)));
    List<Message> questions = sent(server.settle());
    server.now += T;
    questions.forEach(question -> answer((AppendEntries) question));
    List<Message> next = sent(server.settle());
    assertThat(next).isNotEmpty().allMatch(AppendEntries.class::isInstance);

    next.forEach(question -> answer((AppendEntries) question));
    exchange();
    assertThat(askedToLead()).contains(B);
  }
}
