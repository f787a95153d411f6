// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.logs;

import io.quorate.log.SegmentLog;
import io.quorate.log.files.DirectoryFiles;
import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * A program with a log in which quiet groups write among the large entries of group 0. With the
 * argument {@code write}, it writes that log. With {@code clean}, it compacts group 0, cleans the
 * log, and prints the most bytes that one call has read.
 */
public final class QuietLog {
  /** Size of a segment of this log. */
  public static final int SEGMENT_BYTES = 4 << 20;

  private static final int GROUPS = 6;
  private static final int TURNS = 80;

  private long readBytes;

  private QuietLog() {}

  /** Runs the program. */
  public static void main(String[] arguments) throws IOException {
    QuietLog program = new QuietLog();
    LogFiles files = program.counted(LogFiles.class, DirectoryFiles.open(Path.of("log"), () -> 0));
    try (SegmentLog log = SegmentLog.open(files, SEGMENT_BYTES, new SecureRandom())) {
      if (arguments[0].equals("write")) {
        write(log);
      } else {
        System.out.println(program.clean(log));
      }
    }
  }

  private static void write(SegmentLog log) throws IOException {
    HardState state = new HardState(1, NodeId.of("n1"), 0);
    for (int index = 1; index <= TURNS; index++) {
      List<LogWrite> batch = new ArrayList<>();
      for (int group = 0; group < GROUPS; group++) {
        Bytes payload = Bytes.wrap(new byte[group == 0 ? 256 << 10 : 100]);
        LogEntry entry = new LogEntry(index, 1, EntryKind.COMMAND, payload);
        batch.add(new LogWrite(new GroupId(group), state, null, 0, List.of(entry)));
      }
      log.write(batch);
    }
  }

  private long clean(SegmentLog log) throws IOException {
    readBytes = 0;
    log.write(List.of(LogWrite.base(
        GroupId.FIRST,
        new SnapshotMetadata(new EntryId(TURNS, 1), ClusterConfiguration.EMPTY, 0))));
    long largest = readBytes;
    for (boolean hasMore = true; hasMore; ) {
      readBytes = 0;
      hasMore = log.reclaimSpace();
      largest = Math.max(largest, readBytes);
    }
    return largest;
  }

  /** Returns a view of the directory, or of one of its files, that counts the bytes of reads. */
  private <T> T counted(Class<T> type, T target) {
    return type.cast(Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
          if (method.getName().equals("read")) {
            readBytes += ((ByteBuffer) arguments[0]).remaining();
          }
          Object result = method.invoke(target, arguments);
          return result instanceof OpenLogFile file ? counted(OpenLogFile.class, file) : result;
        }));
  }
}
