// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import io.quorate.log.SegmentLog;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Writes to a {@link SegmentLog} until the process is killed. After each write it prints the group,
 * the last index and its term.
 */
final class LogWriterMain {
  private LogWriterMain() {}

  /**
   * Starts the program.
   *
   * @param arguments directory of the log, and a seed
   */
  public static void main(String[] arguments) throws IOException {
    Random random = new Random(Long.parseLong(arguments[1]));
    try (LogStorage storage = SegmentLog.open(Path.of(arguments[0]))) {
      while (true) {
        LogWrite write = write(storage, new GroupId(random.nextInt(3)), random);
        storage.write(List.of(write));
        LogEntry last = write.entries().getLast();
        System.out.println(write.group().value() + " " + last.index() + " " + last.term());
        System.out.flush();
      }
    }
  }

  private static LogWrite write(LogStorage storage, GroupId group, Random random)
      throws IOException {
    RecoveredLog log =
        storage.recover(group).orElseGet(() -> RecoveredLog.bootstrap(ClusterConfiguration.EMPTY));
    long last = log.lastIndex();
    long kept = last - log.base().lastIncluded().index();
    long term = log.hardState().term() + 1;
    SnapshotMetadata base = null;
    if (kept > 500) {
      EntryId id = new EntryId(last - 100, LogOutline.termAt(log, last - 100));
      base = new SnapshotMetadata(id, ClusterConfiguration.EMPTY, 0);
    }
    long truncateFrom = random.nextInt(8) == 0 && kept > 20 ? last - 5 : 0;
    long next = truncateFrom > 0 ? truncateFrom : last + 1;
    List<LogEntry> entries = new ArrayList<>();
    for (int i = random.nextInt(20); i >= 0; i--) {
      byte[] payload = new byte[random.nextInt(20_000)];
      entries.add(new LogEntry(next++, term, EntryKind.COMMAND, Bytes.wrap(payload)));
    }
    return new LogWrite(group, new HardState(term, NodeId.of("b"), 0), base, truncateFrom, entries);
  }
}
