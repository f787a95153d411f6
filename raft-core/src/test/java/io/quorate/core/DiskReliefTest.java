// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.SnapshotNeed;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Servers that empty their logs on full disks. */
class DiskReliefTest {
  private static int requests(Server server) {
    return only(Effect.SnapshotNeeded.class, server.flush()).size();
  }

  private static void snapshot(Server server, long index) {
    server.step(new Input.SnapshotCreated(requireNonNull(server.core.snapshotAt(index))));
  }

  /** Returns a follower with three committed entries, of which it has applied one. */
  private static Server follower() {
    Server server = new Server();
    server.receiveAppend(B, 1, EntryId.NONE, 3, entry(1, 1), entry(2, 1), entry(3, 1));
    server.settle();
    server.step(new Input.Applied(1));
    return server;
  }

  /** Returns a leader that has applied two entries. Its witness C has only the first one. */
  private static Server leaderOfWitness() {
    Map<NodeId, Member> witness = Map.of(C, Member.UNKNOWN.withVersion(Member.EVERY_VERSION));
    Server server = new Server(
            Server.options(),
            RecoveredLog.bootstrap(Server.voters(A, B, C).withDetails(new TreeMap<>(witness))))
        .becomeLeader();
    server.propose("x");
    server.settle();
    server.receiveAccepted(B, 2);
    server.flush();
    server.step(new Input.Applied(2));
    return server;
  }

  private static Server witness() {
    return new Server(
        Server.options().with(options -> {
          options.witness = true;
          options.quiescence = true;
        }),
        RecoveredLog.bootstrap(Server.voters(A, B, C)));
  }

  private static void reportFull(Server server, NodeId follower, long matchIndex, long applied) {
    server.receiveReport(
        follower,
        matchIndex,
        new ReportBuilder().lastApplied(applied).diskFull(true).build());
  }

  @Test
  @DisplayName("a full disk keeps no trailing entries, and needs no second snapshot for that")
  void noTrailingEntries() {
    Server server = follower();
    snapshot(server, 1);
    assertThat(only(Effect.Persist.class, server.flush())).noneMatch(one -> one.base() != null);
    server.step(new Input.DiskFull(true));
    List<Effect> effects = server.flush();
    assertThat(only(Effect.SnapshotNeeded.class, effects)).isEmpty();
    assertThat(only(Effect.Persist.class, effects))
        .extracting(persist -> requireNonNull(persist.base()).lastIncluded().index())
        .containsExactly(1L);
  }

  @Test
  @DisplayName("the commands that were in flight get one further snapshot")
  void commandsInFlight() {
    Server server = follower();
    snapshot(server, 1);
    server.step(new Input.Applied(2));
    server.step(new Input.DiskFull(true));
    assertThat(requests(server)).isEqualTo(1);
    snapshot(server, 2);
    assertThat(requests(server)).isZero();
    server.step(new Input.Applied(3));
    assertThat(requests(server)).isEqualTo(1);
    assertThat(requests(server)).isZero();
    snapshot(server, 3);
    server.now += 10 * T;
    assertThat(requests(server)).isZero();
  }

  @Test
  @DisplayName("entries whose commit never becomes known do not keep the earlier ones on the disk")
  void commitStaysUnknown() {
    Server server = follower();
    server.receiveAppend(B, 1, new EntryId(3, 1), 3, entry(4, 1));
    server.step(new Input.DiskFull(true));
    assertThat(requests(server)).isEqualTo(1);
    snapshot(server, 1);
    server.step(new Input.Applied(3));
    assertThat(requests(server)).isZero();

    server.now += 10 * T;
    assertThat(requests(server)).isEqualTo(1);
    snapshot(server, 3);
    server.now += 10 * T;
    assertThat(requests(server)).isZero();
  }

  @Test
  @DisplayName("a snapshot that does not come is requested again")
  void failedSnapshot() {
    Server server = follower();
    server.step(new Input.Applied(3));
    server.step(new Input.DiskFull(true));
    assertThat(requests(server)).isEqualTo(1);
    server.now += 10 * T - 1;
    assertThat(requests(server)).isZero();
    server.now += 1;
    assertThat(requests(server)).isEqualTo(1);
  }

  @Test
  @DisplayName(
      "a leader takes a snapshot for a full witness, and sends it beyond the witness's log")
  void fullWitness() {
    Server server = leaderOfWitness();
    reportFull(server, B, 2, 2);
    assertThat(requests(server)).as("a full server helps itself").isZero();
    reportFull(server, C, 1, 0);
    assertThat(requests(server)).isEqualTo(1);
    snapshot(server, 2);
    assertThat(only(Effect.SendSnapshot.class, server.flush()))
        .extracting(send -> send.message().to())
        .containsExactly(C);

    reportFull(server, C, 2, 2);
    server.now += 10 * T;
    assertThat(requests(server)).isZero();
  }

  @Test
  @DisplayName("a light snapshot does not help a full witness, so the leader takes a copy")
  void fullWitnessAfterLightSnapshot() {
    Server server = leaderOfWitness();
    server.step(new Input.SnapshotCreated(requireNonNull(server.core.snapshotAt(2)), true));
    reportFull(server, C, 1, 0);
    List<Effect> effects = server.flush();
    assertThat(only(Effect.SendSnapshot.class, effects)).isEmpty();
    assertThat(only(Effect.SnapshotNeeded.class, effects))
        .containsExactly(new Effect.SnapshotNeeded(new SnapshotNeed.Copy(2)));
  }

  @Test
  @DisplayName("a witness calls its leader when its disk becomes full during a quiescence")
  void quiescentWitness() {
    Server server = witness();
    assertThat(calledWhenFull(server)).as("there is no leader").isEmpty();
    server.receiveAppend(B, 1, EntryId.NONE, 1, entry(1, 1));
    server.settle();
    assertThat(calledWhenFull(server)).as("heartbeats still come").isEmpty();
    server.receive(
        new AppendEntries(LogId.FIRST, B, A, 1, 1, new EntryId(1, 1), List.of(), 1, 0, true));
    server.settle();
    assertThat(calledWhenFull(server)).containsExactly(B);
    assertThat(calledWhenFull(witness().becomeLeader())).as("the witness leads").doesNotContain(A);
  }

  private static List<NodeId> calledWhenFull(Server server) {
    server.step(new Input.DiskFull(true));
    server.step(new Input.DiskFull(false));
    return sent(server.flush()).stream().map(Message::to).toList();
  }

  @Test
  @DisplayName("a witness that leads asks for no snapshot, even if a follower needs one")
  void leadingWitness() {
    Server server = witness().becomeLeader();
    server.receiveReport(
        B, 1, new ReportBuilder().lastApplied(1).needsSnapshot(true).build());
    assertThat(requests(server)).isZero();
    server.pass(T / 10);
    assertThat(server.core.role()).isEqualTo(RaftRole.LEADER);
    assertThat(requests(server)).isZero();
  }
}
