// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.SnapshotNeed;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader whose newest snapshot has no copy of the state. */
class LightSnapshotsTest {
  private final Server server = new Server().becomeLeader();

  LightSnapshotsTest() {
    server.propose("x", "y");
    server.settle();
    server.receiveAccepted(B, 3);
    server.flush();
    server.step(new Input.Applied(3));
    snapshot(2, true);
  }

  private void snapshot(long index, boolean isLight) {
    server.step(new Input.SnapshotCreated(requireNonNull(server.core.snapshotAt(index)), isLight));
  }

  private void keep(long index) {
    server.step(new Input.SnapshotKept(requireNonNull(server.core.snapshotAt(index))));
  }

  /** Returns the effects of the next heartbeat, after C has asked for a repair. */
  private List<Effect> askForRepair(long applied) {
    server.receiveReport(
        C, 3, new ReportBuilder().lastApplied(applied).needsSnapshot(true).build());
    server.now += T / 10;
    server.step(new Input.TimePassed());
    return server.flush();
  }

  @Test
  @DisplayName("a light snapshot lets the log be compacted")
  void compacts() {
    server.step(new Input.Compact(3));
    server.settle();
    assertThat(server.core.status().base().index()).isEqualTo(2);
  }

  @Test
  @DisplayName("a follower never gets a light snapshot, but a copy of the same entry")
  void copyOfSameEntry() {
    List<Effect> effects = askForRepair(1);
    assertThat(only(Effect.SendSnapshot.class, effects)).isEmpty();
    assertThat(only(Effect.SnapshotNeeded.class, effects))
        .containsExactly(new Effect.SnapshotNeeded(new SnapshotNeed.Copy(2)));

    snapshot(2, true);
    snapshot(1, false);
    assertThat(only(Effect.SendSnapshot.class, server.flush())).isEmpty();

    snapshot(2, false);
    assertThat(only(Effect.SendSnapshot.class, server.flush()))
        .extracting(send -> send.message().snapshot().lastIncluded().index())
        .containsExactly(2L);
  }

  @Test
  @DisplayName("a light snapshot during a transfer causes no second copy")
  void lightSnapshotDuringTransfer() {
    server.step(new Input.Compact(2));
    snapshot(2, false);
    server.receiveAccepted(C, 1);
    assertThat(only(Effect.SendSnapshot.class, server.flush())).hasSize(1);

    snapshot(3, true);
    server.now += T / 10;
    server.step(new Input.TimePassed());
    assertThat(only(Effect.SnapshotNeeded.class, server.flush())).isEmpty();
  }

  @Test
  @DisplayName("a released capture is not sent, and a new one of the same entry suffices")
  void released() {
    keep(2);
    server.step(new Input.SnapshotReleased(2));
    List<Effect> effects = askForRepair(1);
    assertThat(only(Effect.SendSnapshot.class, effects)).isEmpty();
    assertThat(only(Effect.SnapshotNeeded.class, effects))
        .containsExactly(new Effect.SnapshotNeeded(new SnapshotNeed.Copy(2)));
  }

  @Test
  @DisplayName("the release of an older capture leaves the newest one")
  void olderReleased() {
    keep(3);
    keep(2);
    server.step(new Input.SnapshotReleased(2));
    assertThat(only(Effect.SendSnapshot.class, askForRepair(1))).hasSize(1);
  }

  @Test
  @DisplayName("a copy for a repair must reach beyond the wrong state")
  void beyondWrongState() {
    assertThat(only(Effect.SnapshotNeeded.class, askForRepair(2)))
        .containsExactly(new Effect.SnapshotNeeded(new SnapshotNeed.Copy(3)));
  }

  @Test
  @DisplayName("no copy is made for a follower that cannot receive it")
  void followerCannotReceive() {
    server.receiveReport(
        C,
        3,
        new ReportBuilder().lastApplied(1).needsSnapshot(true).diskFull(true).build());
    server.now += T / 10;
    server.step(new Input.TimePassed());
    assertThat(only(Effect.SnapshotNeeded.class, server.flush())).isEmpty();
  }

  @Test
  @DisplayName("a new leader makes no copy for a follower until that has answered")
  void silentSinceElection() {
    server.step(new Input.Compact(2));
    server.settle();
    server.now += T / 10;
    server.step(new Input.TimePassed());
    assertThat(only(Effect.SnapshotNeeded.class, server.flush())).isEmpty();

    server.receiveAccepted(C, 1);
    server.now += T / 10;
    server.step(new Input.TimePassed());
    assertThat(only(Effect.SnapshotNeeded.class, server.flush())).hasSize(1);
  }

  @Test
  @DisplayName("a full disk asks for no copy")
  void fullDisk() {
    server.step(new Input.DiskFull(true));
    assertThat(only(Effect.SnapshotNeeded.class, server.flush()))
        .isNotEmpty()
        .containsOnly(new Effect.SnapshotNeeded(new SnapshotNeed.Compaction()));
  }
}
