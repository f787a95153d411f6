// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.testing.scenario.cluster.MachineState;
import io.quorate.testing.scenario.cluster.Snapshot;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests which facts count as consequences of injected messages. */
final class InjectedFactsTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  @Test
  @DisplayName("exactly the consequences of injected messages count as forged")
  void forgeries() {
    InjectedFacts injectedFacts = new InjectedFacts();
    injectedFacts.add(A, new RequestVoteResponse(LogId.FIRST, B, A, 4, true, 0), null);
    injectedFacts.add(A, new RequestVoteResponse(LogId.FIRST, B, A, 5, false, 0), null);
    injectedFacts.add(
        A,
        new AppendEntries(LogId.FIRST, B, A, 6, 1, EntryId.NONE, List.of(entry(1, 2, "x")), 3, 0),
        null);
    assertThat(injectedFacts.isTermForged(4)).isTrue();
    assertThat(injectedFacts.isTermForged(5)).isFalse();
    assertThat(injectedFacts.isEntryForged(new EntryId(7, 4))).isTrue();
    assertThat(injectedFacts.isEntryForged(new EntryId(1, 2))).isTrue();
    assertThat(injectedFacts.isEntryForged(new EntryId(2, 2))).isFalse();
    assertThat(injectedFacts.isCommitForged(A, 3)).isTrue();
    assertThat(injectedFacts.isCommitForged(A, 4)).isFalse();
    assertThat(injectedFacts.isCommitForged(B, 1)).isFalse();

    Snapshot forged = snapshot(5);
    injectedFacts.add(B, new InstallSnapshot(LogId.FIRST, A, B, 6, 1, forged.metadata()), forged);
    assertThat(injectedFacts.isCommitForged(B, 5)).isTrue();
    assertThat(injectedFacts.isEntryForged(new EntryId(5, 1))).isTrue();
    injectedFacts.restored(B, forged);
    injectedFacts.applied(B, new EntryId(6, 1));
    injectedFacts.snapshotTaken(B, snapshot(6));
    injectedFacts.restored(A, snapshot(6));
    assertThat(injectedFacts.isStateForged(B)).isTrue();
    assertThat(injectedFacts.isStateForged(A))
        .as("the snapshot of a contains the forged state of b")
        .isTrue();
    injectedFacts.restored(A, snapshot(7));
    assertThat(injectedFacts.isStateForged(A)).isFalse();
    injectedFacts.applied(A, new EntryId(8, 4));
    assertThat(injectedFacts.isStateForged(A))
        .as("the votes of term 4 are forged")
        .isTrue();
  }

  private static Snapshot snapshot(long index) {
    return new Snapshot(
        new SnapshotMetadata(new EntryId(index, 1), ClusterConfiguration.EMPTY, 0),
        MachineState.EMPTY);
  }

  private static LogEntry entry(long index, long term, String text) {
    return new LogEntry(index, term, EntryKind.COMMAND, Bytes.utf8(text));
  }
}
