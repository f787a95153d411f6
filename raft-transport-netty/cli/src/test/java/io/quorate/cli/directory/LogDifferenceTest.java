// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.directory.LogDifference.Run;
import io.quorate.cli.directory.LogDifference.Side;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LogDifferenceTest {
  private static final GroupId G = GroupId.FIRST;

  /** Returns a log whose entries have these terms. */
  private static RecoveredLog log(long... terms) {
    List<LogEntry> entries = new ArrayList<>();
    for (int i = 0; i < terms.length; i++) {
      entries.add(new LogEntry(i + 1, terms[i], EntryKind.COMMAND, Bytes.EMPTY));
    }
    return LogOutline.after(null, new LogWrite(G, HardState.INITIAL, null, 0, entries));
  }

  private static RecoveredLog with(RecoveredLog log, HardState state) {
    return LogOutline.after(log, new LogWrite(G, state, null, 0, List.of()));
  }

  private static RecoveredLog withSnapshot(RecoveredLog log, long index) {
    EntryId last = new EntryId(index, LogOutline.termAt(log, index));
    SnapshotMetadata base = new SnapshotMetadata(last, ClusterConfiguration.EMPTY, 0);
    return LogOutline.after(log, new LogWrite(G, null, base, 0, List.of()));
  }

  @Test
  void findsThePlaceWhereTwoLogsPart() {
    LogDifference difference = LogDifference.of(log(1, 1, 2, 2, 2), log(1, 1, 2, 3, 3, 4));
    assertThat(difference.lastCommon()).isEqualTo(new EntryId(3, 2));
    assertThat(difference.first()).containsExactly(new Run(4, 5, 2));
    assertThat(difference.second()).containsExactly(new Run(4, 5, 3), new Run(6, 6, 4));
    assertThat(difference.obsolete()).isNull();
  }

  @Test
  void knowsWhichEntriesWereNeverCommitted() {
    RecoveredLog applied = with(log(1, 3, 3), new HardState(3, null, 2));
    assertThat(LogDifference.of(log(1, 2), applied).obsolete()).isEqualTo(Side.FIRST);
    assertThat(LogDifference.of(applied, log(1, 2)).obsolete()).isEqualTo(Side.SECOND);
    assertThat(LogDifference.of(applied, log(1)).obsolete()).isNull();
    assertThat(LogDifference.of(applied, applied).isParted()).isFalse();
  }

  @Test
  void comparesLogsThatBeginWithSnapshots() {
    RecoveredLog shortened = withSnapshot(log(1, 1, 2, 2), 3);
    assertThat(LogDifference.of(shortened, log(1, 1, 2)).lastCommon()).isEqualTo(new EntryId(3, 2));
    assertThat(LogDifference.of(shortened, log(1, 1)).lastCommon()).isNull();
    assertThat(LogDifference.of(shortened, log(1, 1, 1, 1)).lastCommon()).isNull();
  }

  @Test
  void doesNotCompareTheTermsOfAForkWithOthers() {
    RecoveredLog old = log(1, 2, 3);
    HardState state = old.hardState();
    HardState forked =
        state.following(state.fork().next(new EntryId(3, 3), new SplittableRandom(1)));
    LogDifference difference = LogDifference.of(with(old, forked), old);
    assertThat(difference.lastCommon()).isEqualTo(new EntryId(2, 2));

    HardState other =
        state.following(state.fork().next(new EntryId(2, 3), new SplittableRandom(2)));
    assertThatThrownBy(() -> LogDifference.of(with(old, forked), with(old, other)))
        .hasMessageContaining("cannot be compared");
  }
}
