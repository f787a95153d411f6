// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import static io.quorate.model.GroupId.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.model.internal.CommandOutcome.FailedTimer;
import io.quorate.runtime.snapshot.StoredSessions;
import io.quorate.session.SessionTable;
import io.quorate.spi.LogWrite;
import io.quorate.spi.SnapshotSink;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The start on a log whose list of control entries lacks the outcomes of timers. */
class TimerOutcomesTest {
  private static final ClusterConfiguration VOTERS =
      ClusterConfiguration.ofVoters(List.of(NodeId.of("a")));
  private static final List<LogEntry> ENTRIES =
      List.of(noOp(1), outcome(2, 1), noOp(3), outcome(4, 3), noOp(5), noOp(6), outcome(7, 6));

  private static LogEntry noOp(long index) {
    return new LogEntry(index, 1, EntryKind.NO_OP, Bytes.EMPTY);
  }

  private static LogEntry outcome(long index, long failed) {
    var outcome = new CommandOutcome(failed, true, "", new FailedTimer(0, "a bad record", false));
    return new LogEntry(index, 1, outcome.kind(), outcome.toBytes());
  }

  /** Returns the indexes of the outcomes that a server with these snapshots finds. */
  private static List<Long> foundWith(long... snapshots) throws IOException {
    try (var storage = MemoryLogStorage.create();
        var store = MemorySnapshotStore.create()) {
      SnapshotMetadata base = SnapshotMetadata.bootstrap(VOTERS);
      HardState state = new HardState(1, null, 0);
      storage.write(List.of(new LogWrite(FIRST, state, base, 0, ENTRIES)));
      for (long index : snapshots) {
        try (SnapshotSink sink =
            store.create(FIRST, new SnapshotMetadata(new EntryId(index, 1), VOTERS, 0))) {
          StoredSessions.write(new SessionTable().capture(), /* isLight= */ false, sink);
          sink.publish();
        }
      }
      var listed = new RecoveredLog(state, base, 7, List.of(new EntryId(1, 1)), List.of());
      return TimerOutcomes.addTo(listed, FIRST, storage, store).controlEntries().stream()
          .map(LogEntry::index)
          .toList();
    }
  }

  @Test
  @DisplayName("only the entries of the replay are read")
  void afterSnapshot() throws IOException {
    assertThat(foundWith()).containsExactly(2L, 4L, 7L);
    assertThat(foundWith(2, 5)).containsExactly(7L);
    assertThat(foundWith(7)).isEmpty();
  }

  @Test
  @DisplayName("the search goes back if the newest snapshot contains a failed timer")
  void wrongSnapshot() throws IOException {
    assertThat(foundWith(2, 6)).containsExactly(4L, 7L);
    assertThat(foundWith(3, 6)).containsExactly(2L, 4L, 7L);
  }
}
