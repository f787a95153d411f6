// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.TestLogs;
import io.quorate.log.format.Position;
import io.quorate.log.index.GroupLog.Block;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogWrite;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class GroupLogTest {
  @Test
  @DisplayName("a merge does not copy large runs again in order to have enough runs")
  void leavesMergedRuns() {
    GroupLog log = new GroupLog();
    for (long index = 1; index <= 12; index++) {
      assertThat(log.scatteredTail(256 << 10)).isNull();
      LogWrite write = TestLogs.append(new LogEntry(index, 1, EntryKind.COMMAND, Bytes.EMPTY));
      Block block = new Block(index, 1, Position.of(index, 0), index <= 4 ? 400_000 : 1_000);
      log.apply(write, LogOutline.after(log.log(), write), List.of(block));
    }

    assertThat(log.scatteredTail(256 << 10)).isEqualTo(new GroupLog.Tail(8, 8_000));
  }

  @Test
  @DisplayName("the outcomes of failed commands, which follow each piece, are not most of a copy")
  void pieceOutweighsState() {
    GroupLog log = new GroupLog();
    for (long index = 1; index <= 200; index++) {
      CommandOutcome outcome = new CommandOutcome(index, true, "x".repeat(1000));
      LogWrite write =
          TestLogs.append(new LogEntry(index, 1, EntryKind.OUTCOME, outcome.toBytes()));
      Block block = new Block(index, 1, Position.of(1, 1100 * index), 1100);
      log.apply(write, LogOutline.after(log.log(), write), List.of(block));
    }

    assertThat(log.nextToCopy(1024, 8192).cost()).isGreaterThan(log.state().remaining() / 2);
  }

  @Test
  @DisplayName("a round, during which the groups write its cost, costs no more if entries scatter")
  void costOfScatteredEntries() {
    GroupLog log = new GroupLog();
    for (long index = 1; index <= 2_000; index++) {
      LogWrite write = TestLogs.append(new LogEntry(index, 1, EntryKind.COMMAND, Bytes.EMPTY));
      Block block = new Block(index, 1, Position.of(1 + index / 200, index % 200 * 312_000), 176);
      log.apply(write, LogOutline.after(log.log(), write), List.of(block));
    }

    assertThat(log.copyCost(4 << 20)).isLessThan(log.liveBytes() * 11 / 10);
  }

  @Test
  @DisplayName("the remembered size of the state follows every kind of write")
  void sizeOfState() {
    GroupId group = new GroupId(0);
    ClusterConfiguration members = ClusterConfiguration.ofVoters(List.of(NodeId.of("a")));
    Bytes outcome = new CommandOutcome(1, true, "failed").toBytes();
    LogEntry replacement = new LogEntry(4, 2, EntryKind.CONFIGURATION, members.toBytes());
    GroupLog log = new GroupLog();
    for (LogWrite write : List.of(
        TestLogs.append(new LogEntry(1, 1, EntryKind.COMMAND, Bytes.EMPTY)),
        TestLogs.append(new LogEntry(2, 1, EntryKind.COMMAND, Bytes.EMPTY)),
        TestLogs.append(new LogEntry(3, 2, EntryKind.COMMAND, Bytes.EMPTY)),
        TestLogs.append(new LogEntry(4, 2, EntryKind.OUTCOME, outcome)),
        new LogWrite(group, null, null, 4, List.of(replacement)),
        new LogWrite(group, new HardState(2, NodeId.of("a"), 0), null, 0, List.of()),
        LogWrite.base(group, new SnapshotMetadata(new EntryId(1, 1), members, 0)))) {
      List<Block> blocks = write.entries().stream()
          .map(entry -> new Block(entry.index(), 1, Position.of(1, 200 * entry.index()), 200))
          .toList();
      log.apply(write, LogOutline.after(log.log(), write), blocks);

      assertThat(log.stateBytes()).isEqualTo(log.state().remaining());
    }
  }
}
