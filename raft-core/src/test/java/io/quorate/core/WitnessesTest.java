// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rules for witnesses that depend on single answers and times. */
class WitnessesTest {
  private static Server witness() {
    return new Server(
        Server.options().with(options -> options.witness = true),
        RecoveredLog.bootstrap(Server.voters(A, B, C)));
  }

  /** Returns a leader whose follower C is a witness, and that has taken a snapshot of index 1. */
  private static Server leaderOfWitness() {
    TreeMap<NodeId, Member> details = new TreeMap<>();
    details.put(C, Member.UNKNOWN.withVersion(Member.EVERY_VERSION));
    ClusterConfiguration configuration = Server.voters(A, B, C).withDetails(details);
    Server server =
        new Server(Server.options(), RecoveredLog.bootstrap(configuration)).becomeLeader();
    server.receiveAccepted(B, 1);
    server.flush();
    server.step(new Input.Applied(1));
    SnapshotMetadata snapshot = Objects.requireNonNull(server.core.snapshotAt(1));
    server.step(new Input.SnapshotCreated(snapshot));
    return server;
  }

  /** Receives an answer of the witness C. */
  private static void answer(Server server, long matchIndex, long snapshotIndex) {
    server.receive(new AppendEntriesResponse(
        LogId.FIRST,
        C,
        A,
        server.core.status().term(),
        2,
        0,
        new Accepted(matchIndex),
        0,
        new FollowerReport(snapshotIndex, 0, false, 0, T)));
  }

  private static List<NodeId> askedToLead(List<Effect> effects) {
    return sent(effects).stream()
        .filter(TimeoutNow.class::isInstance)
        .map(Message::to)
        .toList();
  }

  private static List<Effect.SendSnapshot> snapshots(List<Effect> effects) {
    return only(Effect.SendSnapshot.class, effects);
  }

  @Test
  @DisplayName("W2: a witness hands over once, and tries again after two election timeouts")
  void triesAgain() {
    Server server = witness().becomeLeader();
    server.receiveAccepted(B, 1);
    assertThat(askedToLead(server.flush())).containsExactly(B);

    server.now += T + 1;
    server.step(new Input.TimePassed());
    server.receiveAccepted(B, 1);
    server.propose("x");
    List<Effect> effects = server.flush();
    assertThat(askedToLead(effects)).isEmpty();
    assertThat(only(Effect.ProposalsRefused.class, effects)).hasSize(1);

    server.now += T;
    server.receiveAccepted(B, 1);
    assertThat(askedToLead(server.flush())).containsExactly(B);
  }

  @Test
  @DisplayName(
      "W3: a witness gets a snapshot once it has the log, and again if the first one is lost")
  void snapshotsForWitness() {
    Server server = leaderOfWitness();
    assertThat(snapshots(server.flush())).as("no answer yet").isEmpty();
    answer(server, 0, 0);
    assertThat(snapshots(server.flush())).as("the witness lacks the entry").isEmpty();
    answer(server, 1, 0);
    assertThat(snapshots(server.flush())).hasSize(1);
    answer(server, 1, 0);
    assertThat(server.flush())
        .as("it is on its way")
        .noneMatch(Effect.CancelSnapshot.class::isInstance);

    server.step(new Input.SnapshotFailed(C, 2));
    assertThat(snapshots(server.flush())).as("no answer since the failure").isEmpty();
    answer(server, 1, 0);
    assertThat(snapshots(server.flush())).hasSize(1);
    answer(server, 1, 1);
    assertThat(server.flush())
        .as("the witness has it")
        .anyMatch(Effect.CancelSnapshot.class::isInstance);
    answer(server, 1, 1);
    assertThat(snapshots(server.flush())).isEmpty();
  }

  @Test
  @DisplayName("W3: a silent witness gets no snapshot")
  void silentWitness() {
    Server server = leaderOfWitness();
    answer(server, 1, 0);
    server.now += T;
    assertThat(snapshots(server.flush())).isEmpty();
  }

  @Test
  @DisplayName("W3: a witness with a full disk asks for no snapshot of its own")
  void fullDisk() {
    Server server = witness();
    server.receiveAppend(B, 1, EntryId.NONE, 1, entry(1, 1));
    server.step(new Input.DiskFull(true));
    List<Effect> effects = server.flush();
    assertThat(effects).noneMatch(Effect.SnapshotNeeded.class::isInstance);
    assertThat(effects).noneMatch(Effect.Apply.class::isInstance);
  }

  @Test
  @DisplayName("W1: a witness campaigns soon if a candidate lacks some of its entries")
  void hastens() {
    Server server = witness();
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    server.flush();
    server.completeWrites();
    server.flush();
    long deadline = server.core.nextDeadline();
    askForPreVote(server, 1, new EntryId(1, 1));
    assertThat(server.core.nextDeadline()).as("the term is old").isEqualTo(deadline);
    askForPreVote(server, 2, EntryId.NONE);
    assertThat(server.core.nextDeadline()).isBetween(T / 2, T);
  }

  private static void askForPreVote(Server server, long term, EntryId last) {
    server.receive(new PreVote(LogId.FIRST, C, A, term, last));
    server.flush();
  }

  @Test
  @DisplayName("a witness that leads hands over to no voter whose last answer is old")
  void oldAnswers() {
    Server server = witness().becomeLeader();
    server.receiveAccepted(B, 1);
    server.now += T / 2;
    assertThat(askedToLead(server.flush())).isEmpty();

    server.receiveAccepted(B, 1);
    assertThat(askedToLead(server.flush())).containsExactly(B);
  }

  @Test
  @DisplayName("a witness asks one successor at a time")
  void oneSuccessor() {
    Server server = witness().becomeLeader();
    server.receiveAccepted(B, 1);
    assertThat(askedToLead(server.flush())).containsExactly(B);

    server.receiveAccepted(C, 1);
    assertThat(askedToLead(server.flush())).isEmpty();
  }

  @Test
  @DisplayName(
      "a witness that hears its leader does not campaign early for a candidate that is behind")
  void keepsLeader() {
    Server server = new Server(
        Server.options().with(options -> {
          options.witness = true;
          options.stickiness = true;
        }),
        RecoveredLog.bootstrap(Server.voters(A, B, C)));
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1));
    long deadline = server.core.nextDeadline();
    server.receive(new PreVote(LogId.FIRST, C, A, 2, EntryId.NONE));
    server.receive(new PreVote(LogId.FIRST, C, A, 2, new EntryId(1, 1)));

    assertThat(server.core.nextDeadline()).isEqualTo(deadline);
  }
}
