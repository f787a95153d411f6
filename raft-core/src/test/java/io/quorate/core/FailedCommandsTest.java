// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.entriesToApply;
import static io.quorate.core.Server.entry;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.sent;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.Proposal;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A follower whose state machine fails on a command. */
class FailedCommandsTest {
  private final Server server = new Server();

  /** Commits entries 1 to 3. The state machine fails on the second one. */
  private void failOnSecond() {
    server.receiveAppend(B, 1, EntryId.NONE, 3, entry(1, 1), entry(2, 1), entry(3, 1));
    server.flush();
    server.completeWrites();
    server.flush();
    server.step(new Input.ApplyFailed(2, "cannot"));
  }

  private static LogEntry failed(long command, long index) {
    return new LogEntry(
        index, 1, EntryKind.OUTCOME, new CommandOutcome(command, true, "cannot").toBytes());
  }

  @Test
  @DisplayName("C11: a follower reports a failed command, and continues after the decision")
  void reportsAndContinues() {
    failOnSecond();
    assertThat(sent(server.flush())).isEmpty();
    server.completeWrites();
    assertThat(sent(server.flush()))
        .filteredOn(AppendEntriesResponse.class::isInstance)
        .map(message -> ((AppendEntriesResponse) message).report())
        .singleElement()
        .satisfies(report -> {
          assertThat(report.lastApplied()).isEqualTo(1);
          assertThat(report.failedIndex()).isEqualTo(2);
        });

    server.receiveAppend(B, 1, new EntryId(3, 1), 3, failed(2, 4), entry(5, 1));
    assertThat(only(Effect.CommandFailed.class, server.flush())).isEmpty();
    server.receiveAppend(B, 1, new EntryId(5, 1), 5);
    List<Effect> effects = server.flush();

    assertThat(only(Effect.CommandFailed.class, effects))
        .containsExactly(new Effect.CommandFailed(2));
    assertThat(entriesToApply(effects)).extracting(LogEntry::index).containsExactly(4L, 5L);
  }

  /** A command that server c has sent to the leader. */
  private record OfC(EntryKind kind) implements Proposal {
    @Override
    public Bytes command() {
      return Bytes.utf8("of c");
    }

    @Override
    public NodeId sender() {
      return C;
    }
  }

  @Test
  @DisplayName("C11: a leader that waits for a follower tells it again what is committed")
  void lostCommitIndex() {
    server.receiveAppend(B, 1, EntryId.NONE, 0, entry(1, 1), entry(2, 1));
    server.becomeLeader();
    server.receiveAccepted(B, 3);
    server.receiveAccepted(C, 3);
    assertThat(heartbeatTo(C).leaderCommit()).as("sent, but lost").isEqualTo(3);
    server.step(new Input.ApplyFailed(2, "cannot"));
    server.step(new Input.Proposals(List.of(new OfC(EntryKind.COMMAND))));

    assertThat(heartbeatTo(C).leaderCommit()).isEqualTo(3);
  }

  @Test
  @DisplayName("a follower learns of its session before the leader has applied its backlog")
  void openingPassesBacklog() {
    server.becomeLeader();
    server.receiveAccepted(B, 1);
    server.receiveAccepted(C, 1);
    server.flush();
    server.step(new Input.Proposals(List.of(new OfC(EntryKind.OPEN_SESSION))));
    server.flush();
    server.receiveAccepted(B, 2);
    server.receiveAccepted(C, 2);
    assertThat(heartbeatTo(C).leaderCommit()).isEqualTo(2);

    server.step(new Input.Applied(2));
    server.step(new Input.Proposals(List.of(new OfC(EntryKind.OPEN_SESSION))));
    server.flush();
    server.receiveAccepted(B, 3);
    server.receiveAccepted(C, 3);
    assertThat(heartbeatTo(C).leaderCommit()).as("without a backlog").isEqualTo(2);
  }

  /** Lets the leader send heartbeats, and returns its last message to this follower. */
  private AppendEntries heartbeatTo(NodeId follower) {
    server.now += T / 10;
    server.step(new Input.TimePassed());
    return sent(server.flush()).stream()
        .filter(message -> message.to().equals(follower))
        .map(AppendEntries.class::cast)
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  @Test
  @DisplayName("a follower ignores a failed command if a snapshot is replacing the state")
  void duringRestore() {
    server.receiveAppend(B, 1, EntryId.NONE, 3, entry(1, 1), entry(2, 1), entry(3, 1));
    server.flush();
    server.completeWrites();
    server.flush();
    SnapshotMetadata snapshot =
        new SnapshotMetadata(new EntryId(9, 1), ClusterConfiguration.ofVoters(List.of(A, B, C)), 0);
    server.receive(new InstallSnapshot(LogId.FIRST, B, A, 1, 1, snapshot));
    server.flush();
    server.completeWrites();
    assertThat(only(Effect.Restore.class, server.flush())).hasSize(1);
    server.step(new Input.ApplyFailed(2, "cannot"));
    server.step(new Input.Restored(9));
    server.receiveAppend(B, 1, new EntryId(9, 1), 10, entry(10, 1));

    assertThat(entriesToApply(server.flush())).extracting(LogEntry::index).containsExactly(10L);
    assertThat(server.stopReason()).isNull();
  }

  @Test
  @DisplayName("a snapshot names a command that it lacks because the command has failed")
  void snapshotBeforeOutcome() {
    failOnSecond();
    server.receiveAppend(B, 1, new EntryId(3, 1), 4, failed(2, 4));
    server.flush();

    assertThat(leftOut(1)).isEmpty();
    assertThat(leftOut(2)).containsExactly(2L);
    assertThat(leftOut(3)).containsExactly(2L);
    assertThat(leftOut(4)).isEmpty();
  }

  @Test
  @DisplayName("a server creates no snapshot of a state that contains a failed command")
  void noWrongSnapshot() {
    server.receiveAppend(B, 1, EntryId.NONE, 3, entry(1, 1), entry(2, 1), entry(3, 1));
    server.flush();
    server.completeWrites();
    server.flush();
    server.step(new Input.Applied(3));
    server.receiveAppend(B, 1, new EntryId(3, 1), 4, failed(2, 4));
    server.flush();

    assertThat(server.core.snapshotAt(3)).isNull();
    assertThat(leftOut(1)).isEmpty();
  }

  private List<Long> leftOut(long index) {
    return requireNonNull(server.core.snapshotAt(index)).leftOut();
  }
}
