// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Frozen;
import io.quorate.log.files.SegmentName;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's code opens the log of each release whose segments have index files. */
class FrozenIndexTest {
  static final Frozen ARCHIVE = new Frozen("raft-core", "indexed.zip");
  static final int GROUPS = 10;

  /**
   * Returns the stored batches. They replace entries in their own segment and in an earlier one.
   */
  static List<List<LogWrite>> history(BusyGroups groups) {
    List<List<LogWrite>> batches = new ArrayList<>();
    for (int replaced : List.of(3, 20, 1)) {
      for (int turn = 0; turn < 15; turn++) {
        batches.add(groups.turn());
      }
      batches.add(List.of(groups.truncate(0, replaced), groups.compact(1, 10)));
    }
    return batches;
  }

  static List<Path> archives() throws IOException {
    return ARCHIVE.files();
  }

  @ParameterizedTest
  @MethodSource("archives")
  @DisplayName("a log of busy groups opens whole with its index files, and continues")
  void opens(Path archive, @TempDir Path directory) throws IOException {
    Frozen.unzip(archive, directory);
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(SegmentName.ofIndexFiles(
              files.map(file -> file.getFileName().toString()).toList()))
          .hasSizeGreaterThan(2);
    }
    BusyGroups groups = new BusyGroups(GROUPS);
    var _ = history(groups);
    for (int start = 0; start < 2; start++) {
      try (SegmentLog log = SegmentLog.open(directory)) {
        groups.verify(log, 1);
        groups.verify(log, Long.MAX_VALUE);
        groups.write(log, 1);
      }
    }
  }
}
