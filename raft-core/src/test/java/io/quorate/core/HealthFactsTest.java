// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.clock.ClusterClock;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.StateDigest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What the core tells its driver about the state machine, the clocks, the disk and its role. */
class HealthFactsTest {
  private final Server server = new Server().becomeLeader();

  @Test
  @DisplayName("the vitals tell since when the state machine works, and since when it has failed")
  void stateMachine() {
    assertThat(server.core.healthFacts().applyingSince()).isEqualTo(Long.MAX_VALUE);
    assertThat(server.core.healthFacts().failedSince()).isEqualTo(Long.MAX_VALUE);
    server.propose("x");
    server.settle();
    server.now = 5;
    server.receiveAccepted(B, 2);
    server.flush();
    assertThat(server.core.healthFacts().applyingSince()).isEqualTo(5);

    server.now = 9;
    server.step(new Input.ApplyFailed(2, "too hard"));
    assertThat(server.core.healthFacts().failedSince()).isEqualTo(9);
  }

  @Test
  @DisplayName("the time for which the state machine has waited for a thread is no hang")
  void threadAwaited() {
    assertThat(server.core.isMachineBusy()).isFalse();
    server.propose("x");
    server.settle();
    server.receiveAccepted(B, 2);
    server.flush();
    assertThat(server.core.isMachineBusy()).isTrue();

    server.now = 100;
    server.step(new Input.ThreadAwaited(70));
    assertThat(server.core.healthFacts().applyingSince()).isEqualTo(70);
    server.step(new Input.ThreadAwaited(70));
    assertThat(server.core.healthFacts().applyingSince()).isEqualTo(100);
  }

  @Test
  @DisplayName("a leader compares the clocks of others with its own as soon as it knows that")
  void clocks() {
    ClusterClock clocks = new ClusterClock(A, 0, 0);
    clocks.onHeard(B, 1_500, 0);
    assertThat(clocks.comparedWithOwn()).isEmpty();

    clocks.onOwnClock(1_000, 0);
    assertThat(clocks.comparedWithOwn()).isEqualTo(Map.of(B, 500L));
  }

  @Test
  @DisplayName("an answer that may be late shows no clock that is behind")
  void lateAnswer() {
    long later = 30_000_000_000L;
    ClusterClock clocks = new ClusterClock(A, 0, 0);
    clocks.onOwnClock(1_000, 0);
    clocks.onRefusal(B, 1_000, later);
    assertThat(clocks.comparedWithOwn()).isEmpty();
    clocks.onHeard(B, 1_000, later);
    assertThat(clocks.comparedWithOwn()).isEmpty();

    clocks.onRoundBegun(1, later);
    clocks.onRoundAnswered(B, 1, later);
    assertThat(clocks.comparedWithOwn()).isEqualTo(Map.of(B, -30_000L));
  }

  @Test
  @DisplayName("a full disk shows in the status, and asks once for a snapshot")
  void fullDisk() {
    server.step(new Input.DiskFull(true));
    server.step(new Input.DiskFull(true));

    assertThat(only(Effect.SnapshotNeeded.class, server.flush())).hasSize(1);
    assertThat(server.core.status().fullDisks()).containsExactly(A);
    assertThat(server.core.status().toString()).contains(" diskFull");
  }

  @Test
  @DisplayName(
      "a server stops if its driver reports the failure of a command that it was not applying")
  void strayFailure() {
    for (long index : List.of(1L, 2L)) {
      Server idle = new Server();
      idle.receiveAppend(Server.B, 1, EntryId.NONE, 1, Server.entry(1, 1));
      idle.settle();
      idle.step(new Input.Applied(1));
      idle.step(new Input.ApplyFailed(index, "too hard"));

      assertThat(idle.stopReason()).contains("was not applying it");
    }
  }

  @Test
  @DisplayName("a leader compares only its newest 64 digests")
  void oldDigests() {
    for (long index = 1; index <= 65; index++) {
      server.step(new Input.Digested(new StateDigest(index, 7)));
    }
    for (long index : List.of(1L, 2L)) {
      server.receiveReport(
          B,
          1,
          new ReportBuilder()
              .lastApplied(1)
              .electionTimeoutNanos(T)
              .digest(new StateDigest(index, 8))
              .build());

      assertThat(only(Effect.StateDiffers.class, server.flush())).hasSize(index == 1 ? 0 : 1);
    }
  }

  @Test
  @DisplayName("a full disk asks for no snapshot if the last one contains the whole state")
  void nothingNew() {
    server.receiveAccepted(B, 1);
    server.flush();
    server.step(new Input.Applied(1));
    server.compact(1);
    assertThat(server.core.snapshotAt(0)).isNull();
    assertThat(server.core.status().fullDisks()).isEmpty();
    server.step(new Input.DiskFull(true));

    assertThat(only(Effect.SnapshotNeeded.class, server.flush())).isEmpty();
  }

  @Test
  @DisplayName("a leader with a full disk hands over neither to a silent nor to a full follower")
  void noRoomElsewhere() {
    server.receiveAccepted(B, 1);
    server.flush();
    server.now += T / 2;
    server.step(new Input.DiskFull(true));
    assertThat(sent(server.flush())).noneMatch(TimeoutNow.class::isInstance);

    server.receiveReport(
        B,
        1,
        new ReportBuilder()
            .lastApplied(1)
            .electionTimeoutNanos(T)
            .diskFull(true)
            .build());
    assertThat(sent(server.flush())).noneMatch(TimeoutNow.class::isInstance);
  }

  @Test
  @DisplayName("only the leader of a term leads that term")
  void leads() {
    assertThat(server.core.leads(1)).isTrue();
    assertThat(server.core.leads(2)).isFalse();
    server.step(new Input.StepDown());
    assertThat(server.core.leads(1)).isFalse();
  }

  @Test
  @DisplayName("a write is a barrier only if it contains nothing")
  void barrier() {
    SnapshotMetadata base = SnapshotMetadata.bootstrap(voters(A));

    assertThat(List.of(
            new Effect.Persist(1, null, null, 0, List.of(), List.of()),
            new Effect.Persist(1, HardState.INITIAL, null, 0, List.of(), List.of()),
            new Effect.Persist(1, null, base, 0, List.of(), List.of()),
            new Effect.Persist(1, null, null, 1, List.of(), List.of()),
            new Effect.Persist(1, null, null, 0, List.of(entry(1, 1)), List.of())))
        .extracting(Effect.Persist::isBarrier)
        .containsExactly(true, false, false, false, false);
  }

  @Test
  @DisplayName("a wait for the state machine counts from the first read or entry")
  void readsAndEntries() {
    Server follower = new Server();
    follower.now = 3;
    follower.step(new Input.ReadsQueued(true));
    follower.now = 5;
    follower.receiveAppend(Server.B, 1, EntryId.NONE, 1, Server.entry(1, 1));
    follower.settle();
    follower.step(new Input.ReadsQueued(false));
    assertThat(follower.core.healthFacts().applyingSince()).isEqualTo(3);
  }

  @Test
  @DisplayName("reads that wait for the restore of a snapshot are no stall")
  void readsBehindRestore() {
    Server follower = new Server();
    SnapshotMetadata snapshot =
        new SnapshotMetadata(new EntryId(7, 1), Server.voters(Server.A, Server.B), 0);
    follower.receive(new InstallSnapshot(LogId.FIRST, Server.B, Server.A, 1, 1, snapshot));
    follower.settle();
    follower.step(new Input.ReadsQueued(true));
    assertThat(follower.core.healthFacts().applyingSince()).isEqualTo(Long.MAX_VALUE);
  }
}
