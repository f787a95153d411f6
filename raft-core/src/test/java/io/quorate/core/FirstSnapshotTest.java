// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.voters;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.SnapshotNeed;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.AppendEntriesResponse.Result;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.StateDigest;
import io.quorate.model.internal.DiskOrigin;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader with a complete log, and a member whose log is empty. */
class FirstSnapshotTest {
  private static final CoreOptions IN_MEMORY =
      Server.options().with(options -> options.joinsBySnapshot = true);
  private static final CoreOptions OPTIONS =
      IN_MEMORY.with(options -> options.copiesForNewMembers = true);

  private Server server = new Server(OPTIONS, RecoveredLog.bootstrap(voters(A, B))).becomeLeader();
  private long session = 2;
  private long disk;

  private List<Effect> add(MembershipChange change) {
    server.receiveAccepted(B, 1);
    server.settle();
    server.step(new Input.Change(new Server.Change(change)));
    server.settle();
    server.receiveAccepted(B, server.core.lastIndex());
    server.settle();
    return refuse();
  }

  private void addLearner() {
    assertThat(entriesForC(add(MembershipChange.NONE.addLearner(C)))).isEmpty();
    server.step(new Input.Applied(2));
  }

  private void answer(Result result) {
    server.receive(new AppendEntriesResponse(
        LogId.FIRST, C, A, server.core.term(), session, 0, result, disk, FollowerReport.NONE));
  }

  /** Lets c refuse the leader's probe, because its log is empty. */
  private List<Effect> refuse() {
    long probed = server.core.status().progress().get(1).nextIndex() - 1;
    answer(new Refused(new EntryId(probed, server.core.termAt(probed)), EntryId.NONE));
    return server.flush();
  }

  private List<Effect> heartbeat() {
    answer(new Accepted(0));
    server.pass(T / 2);
    return server.settle();
  }

  private List<Effect> copy() {
    server.step(new Input.SnapshotCreated(requireNonNull(server.core.snapshotAt(1))));
    return heartbeat();
  }

  private static List<Long> entriesForC(List<Effect> effects) {
    return Server.sent(effects).stream()
        .filter(message -> message.to().equals(C) && message instanceof AppendEntries)
        .flatMap(message -> ((AppendEntries) message).entries().stream())
        .map(LogEntry::index)
        .toList();
  }

  @Test
  @DisplayName("a new member gets a snapshot, and then the entries after it")
  void snapshotFirst() {
    addLearner();
    List<Effect> waiting = heartbeat();
    assertThat(entriesForC(waiting)).isEmpty();
    assertThat(waiting).contains(new Effect.SnapshotNeeded(new SnapshotNeed.Copy(1)));
    assertThat(only(Effect.SendSnapshot.class, copy())).hasSize(1);
    assertThat(heartbeat()).as("after a late answer").allMatch(Effect.Send.class::isInstance);

    answer(new Accepted(1));
    assertThat(entriesForC(server.flush())).containsExactly(2L);
  }

  @Test
  @DisplayName("without a database, the leader takes no snapshot for a new member")
  void logWithoutSnapshot() {
    server = new Server(IN_MEMORY, RecoveredLog.bootstrap(voters(A, B))).becomeLeader();
    assertThat(entriesForC(add(MembershipChange.NONE.addLearner(C)))).containsExactly(1L, 2L);
    server.step(new Input.Applied(2));
    assertThat(only(Effect.SnapshotNeeded.class, heartbeat())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("without a database, a new member gets the leader's snapshot unless that is wrong")
  void existingSnapshot(boolean isDiverged) {
    server = new Server(IN_MEMORY, RecoveredLog.bootstrap(voters(A, B, C))).becomeLeader();
    server.receiveAccepted(B, 1);
    server.settle();
    server.step(new Input.Applied(1));
    server.step(new Input.SnapshotCreated(requireNonNull(server.core.snapshotAt(1))));
    server.step(new Input.Digested(new StateDigest(1, isDiverged ? 8 : 7)));
    for (NodeId follower : List.of(B, C)) {
      server.receiveReport(
          follower,
          1,
          new ReportBuilder().lastApplied(1).digest(new StateDigest(1, 7)).build());
    }
    server.settle();
    assertThat(server.core.isDivergedAndNotChosen()).isEqualTo(isDiverged);

    disk = DiskOrigin.JOIN.diskId(8);
    answer(new Accepted(0));
    session++;
    server.flush();
    List<Effect> effects = refuse();
    assertThat(entriesForC(effects).contains(1L)).isEqualTo(isDiverged);
    assertThat(only(Effect.SendSnapshot.class, effects)).hasSize(isDiverged ? 0 : 1);
  }

  @Test
  @DisplayName("a failed transfer is repeated, also if the first entries are only on disk")
  void failedTransfer() {
    addLearner();
    server.step(new Input.MemoryLimit(0));
    copy();
    server.step(new Input.SnapshotFailed(C, session));
    assertThat(only(Effect.SendSnapshot.class, refuse())).hasSize(1);
  }

  @Test
  @DisplayName("nothing is copied before the first entry is applied, or for a silent member")
  void noNeedlessCopy() {
    add(MembershipChange.NONE.addLearner(C));
    assertThat(only(Effect.SnapshotNeeded.class, heartbeat())).isEmpty();
    server.step(new Input.Applied(2));
    server.pass(T);
    assertThat(only(Effect.SnapshotNeeded.class, server.flush())).isEmpty();
  }

  @Test
  @DisplayName("a member that cannot get a snapshot gets the log")
  void waived() {
    addLearner();
    server.step(new Input.SnapshotWaived(C));
    assertThat(entriesForC(heartbeat())).containsExactly(1L, 2L);

    server.step(new Input.StepDown());
    server.step(new Input.SnapshotWaived(C));
    assertThat(server.stopReason()).isNull();
  }

  @Test
  @DisplayName("a change waits for a long copy, but not for ever")
  void longCopy() {
    add(MembershipChange.NONE.addVoter(C));
    while (server.now < 600 * T) {
      assertThat(entriesForC(heartbeat())).isEmpty();
    }
    assertThat(server.core.status().configuration().isMember(C)).isTrue();
    while (server.now < 700 * T) {
      assertThat(entriesForC(heartbeat())).isEmpty();
    }
    assertThat(server.core.status().configuration().isMember(C)).isFalse();
  }

  @Test
  @DisplayName("a late founder gets the log, but not after it has lost its disk")
  void founder() {
    server = new Server(OPTIONS, RecoveredLog.bootstrap(voters(A, B, C))).becomeLeader();
    server.receiveAccepted(B, 1);
    server.settle();
    server.step(new Input.Applied(1));
    assertThat(entriesForC(heartbeat())).contains(1L);

    disk = DiskOrigin.JOIN.diskId(8);
    answer(new Accepted(0));
    session++;
    server.flush();
    assertThat(entriesForC(refuse())).isEmpty();
    assertThat(only(Effect.SendSnapshot.class, copy())).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("while nothing is known to be committed, only a voter gets the log")
  void nothingCommitted(boolean isVoter) {
    ClusterConfiguration grown = isVoter
        ? voters(A, B, C)
        : new ClusterConfiguration(
            List.of(A, B),
            List.of(),
            List.of(C),
            List.of(),
            true,
            new TreeMap<>(),
            ClusterNumber.UNKNOWN,
            1);
    server = new Server(OPTIONS, RecoveredLog.bootstrap(voters(A, B)));
    server.receiveAppend(
        B, 1, EntryId.NONE, 0, new LogEntry(1, 1, EntryKind.CONFIGURATION, grown.toBytes()));
    server.settle();
    server.becomeLeader();
    assertThat(entriesForC(refuse()).contains(1L)).isEqualTo(isVoter);
  }

  @Test
  @DisplayName("a new member gets the usual snapshot if the log is compacted")
  void compacted() {
    server.receiveAccepted(B, 1);
    server.settle();
    server.step(new Input.Applied(1));
    server.compact(1);

    assertThat(only(Effect.SendSnapshot.class, add(MembershipChange.NONE.addLearner(C))))
        .hasSize(1);
  }
}
