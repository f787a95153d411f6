// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Frozen;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's code opens the log of each release in which a full disk has left a gap. */
class FrozenGapsTest {
  static final Frozen ARCHIVE = new Frozen("raft-core", "gaps.zip");

  /** The group whose entries stand before the gap. */
  static final GroupId IDLE = new GroupId(1);

  /** The group whose entries have filled the gap. It has only its base at index 6. */
  static final GroupId BUSY = new GroupId(0);

  static LogEntry entry(long index, int bytes) {
    return new LogEntry(index, 1, EntryKind.COMMAND, Bytes.utf8(index + " ".repeat(bytes)));
  }

  static List<LogEntry> idleEntries() {
    return LongStream.rangeClosed(1, 6).mapToObj(index -> entry(index, 4096)).toList();
  }

  static List<Path> archives() throws IOException {
    return ARCHIVE.files();
  }

  @ParameterizedTest
  @MethodSource("archives")
  @DisplayName("a log with freed segments between its entries opens whole and continues")
  void opens(Path archive, @TempDir Path directory) throws IOException {
    Frozen.unzip(archive, directory);
    for (long last = 6; last <= 7; last++) {
      try (SegmentLog log = SegmentLog.open(directory)) {
        assertThat(log.groups()).containsExactlyInAnyOrder(IDLE, BUSY);
        assertThat(log.recover(IDLE).orElseThrow().lastIndex()).isEqualTo(6);
        assertThat(log.entries(IDLE, 1, 6, Long.MAX_VALUE)).isEqualTo(idleEntries());
        var busy = log.recover(BUSY).orElseThrow();
        assertThat(busy.base().lastIncluded().index()).isEqualTo(6);
        assertThat(busy.lastIndex()).isEqualTo(last);
        log.write(List.of(new LogWrite(BUSY, null, null, 0, List.of(entry(last + 1, 1)))));
      }
    }
  }
}
