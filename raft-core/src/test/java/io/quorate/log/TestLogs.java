// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;

/** Writes and checks logs whose entries contain their index. */
public final class TestLogs {
  static final GroupId G = new GroupId(7);

  private TestLogs() {}

  static LogEntry entry(long index) {
    return new LogEntry(index, 1, EntryKind.COMMAND, Bytes.utf8("<payload " + index + ">"));
  }

  public static LogWrite append(LogEntry... entries) {
    return new LogWrite(G, null, null, 0, List.of(entries));
  }

  static LogWrite moveBase(long index) {
    return moveBase(new EntryId(index, 1));
  }

  static LogWrite moveBase(EntryId last) {
    return LogWrite.base(G, new SnapshotMetadata(last, ClusterConfiguration.EMPTY, 0));
  }

  /** Writes the entries {@code first..last}, each in its own batch. */
  static void fill(SegmentLog storage, long first, long last) throws IOException {
    for (long index = first; index <= last; index++) {
      storage.write(List.of(append(entry(index))));
    }
  }

  static void verify(SegmentLog storage, long first, long last) throws IOException {
    assertThat(storage.recover(G).orElseThrow().lastIndex()).isEqualTo(last);
    long next = first;
    for (LogEntry entry : storage.entries(G, first, last, Long.MAX_VALUE)) {
      assertThat(entry).isEqualTo(entry(next++));
    }
    assertThat(next).isEqualTo(last + 1);
  }
}
