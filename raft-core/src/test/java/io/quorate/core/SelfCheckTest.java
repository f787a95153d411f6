// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The reports of a server that was removed or has lost its disk. */
class SelfCheckTest {
  private static Server startedWith(ClusterConfiguration configuration, long diskId) {
    HardState hardState = new HardState(1, null, 0, diskId);
    return new Server(
        Server.options(),
        new RecoveredLog(
            hardState, SnapshotMetadata.bootstrap(configuration), 0, List.of(), List.of()));
  }

  private static Server restartedAfterRemoval() {
    LogEntry removal =
        new LogEntry(1, 1, EntryKind.CONFIGURATION, Server.voters(B, C).toBytes());
    return new Server(
        Server.options(),
        new RecoveredLog(
            new HardState(1, null, 1, 0),
            SnapshotMetadata.bootstrap(Server.voters(A, B, C)),
            1,
            List.of(removal.id()),
            List.of(removal)));
  }

  private static void advanceTime(Server server, long time) {
    server.now += time;
    server.step(new Input.TimePassed());
  }

  private static List<Effect.Removed> removed(Server server) {
    return only(Effect.Removed.class, server.flush());
  }

  private static List<NodeId> lost(Server server) {
    return only(Effect.DiskLost.class, server.flush()).stream()
        .map(Effect.DiskLost::member)
        .toList();
  }

  private static void hearLeader(Server server) {
    server.receiveAppend(B, 1, EntryId.NONE, 0);
  }

  @Test
  @DisplayName("a removed server reports its removal once, after a time without a leader")
  void removedServer() {
    Server server = restartedAfterRemoval();
    assertThat(removed(server)).isEmpty();

    advanceTime(server, 2 * T);
    assertThat(removed(server)).hasSize(1);
    advanceTime(server, 2 * T);
    assertThat(removed(server)).isEmpty();
  }

  @Test
  @DisplayName(
      "a server that hears a leader reports no removal, because it may have been added again")
  void addedAgain() {
    Server server = restartedAfterRemoval();
    for (int i = 0; i < 4; i++) {
      advanceTime(server, T - 1);
      hearLeader(server);
      assertThat(removed(server)).isEmpty();
    }

    advanceTime(server, 2 * T);
    assertThat(removed(server)).hasSize(1);
    hearLeader(server);
    assertThat(removed(server)).isEmpty();
    advanceTime(server, 2 * T);
    assertThat(removed(server)).hasSize(1);
  }

  @Test
  @DisplayName("a voter on another disk reports the loss once, after two election timeouts")
  void voterOnAnotherDisk() {
    TreeMap<NodeId, Member> details = new TreeMap<>();
    details.put(A, Member.UNKNOWN.withDiskId(50));
    Server server = startedWith(
        new ClusterConfiguration(List.of(A, B, C), List.of(), List.of(), List.of())
            .withDetails(details),
        51);
    assertThat(lost(server)).isEmpty();

    advanceTime(server, 2 * T - 1);
    assertThat(lost(server)).isEmpty();
    advanceTime(server, 1);
    assertThat(lost(server)).containsExactly(A);
    advanceTime(server, 2 * T);
    assertThat(lost(server)).isEmpty();
  }

  @Test
  @DisplayName("a voter on its own disk reports no loss")
  void voterOnItsDisk() {
    Server server = startedWith(Server.voters(A, B, C), 50);
    for (int i = 0; i < 4; i++) {
      advanceTime(server, T);
      assertThat(lost(server)).isEmpty();
    }
  }
}
