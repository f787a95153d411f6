// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.ChildProcess;
import io.quorate.log.SegmentLog;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline;
import io.quorate.testing.OtherJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a process while it writes to a {@link SegmentLog}. */
@Tag("slow")
class KilledLogTest {
  @TempDir
  Path directory;

  @Test
  void keepsAcknowledgedEntries() throws IOException {
    Map<GroupId, EntryId> acknowledged = new HashMap<>();
    for (int round = 1; round <= 3; round++) {
      writeAndKill(round, 200 + 50 * round, acknowledged);
      verify(acknowledged);
    }
    // The first segment is full.
    assertThat(directory.toFile().list((parent, name) -> name.endsWith(".log")))
        .hasSizeGreaterThan(1);
  }

  private void writeAndKill(int seed, int writes, Map<GroupId, EntryId> acknowledged)
      throws IOException {
    ProcessBuilder writer = OtherJvm.running(LogWriterMain.class);
    writer.command().addAll(List.of(directory.toString(), "" + seed));
    try (ChildProcess child = ChildProcess.piped(writer, ProcessBuilder.Redirect.DISCARD)) {
      int lines = 0;
      for (String line = child.line(); line != null; line = child.line()) {
        Scanner fields = new Scanner(line);
        acknowledged.put(
            new GroupId(fields.nextLong()), new EntryId(fields.nextLong(), fields.nextLong()));
        if (++lines == writes) {
          child.kill();
        }
      }
      assertThat(lines).isGreaterThanOrEqualTo(writes);
    }
  }

  private void verify(Map<GroupId, EntryId> acknowledged) throws IOException {
    try (SegmentLog storage = SegmentLog.open(directory)) {
      for (Map.Entry<GroupId, EntryId> one : acknowledged.entrySet()) {
        GroupId group = one.getKey();
        EntryId last = one.getValue();
        RecoveredLog log = storage.recover(group).orElseThrow();
        // The last write may be durable although the process did not report it. This write has the
        // next term, and may have removed up to six entries.
        assertThat(log.hardState().term()).isBetween(last.term(), last.term() + 1);
        assertThat(log.lastIndex()).isGreaterThanOrEqualTo(last.index() - 5);
        if (log.hardState().term() == last.term()) {
          assertThat(log.lastIndex()).isEqualTo(last.index());
          assertThat(LogOutline.termAt(log, last.index())).isEqualTo(last.term());
        }
        long first = log.base().lastIncluded().index() + 1;
        assertThat(storage.entries(group, first, log.lastIndex(), Long.MAX_VALUE))
            .hasSize((int) (log.lastIndex() - first + 1));
      }
    }
  }
}
