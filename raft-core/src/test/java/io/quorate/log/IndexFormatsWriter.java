// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the log of {@link FrozenIndexTest} for {@code .ci/freeze-release}. */
class IndexFormatsWriter {
  @Test
  void write(@TempDir Path directory) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    FaultyDisk disk = new FaultyDisk(random);
    try (SegmentLog log =
        SegmentLog.openUnverified(disk.start(), new SegmentSize(32 << 10, true), random)) {
      for (List<LogWrite> batch : FrozenIndexTest.history(new BusyGroups(FrozenIndexTest.GROUPS))) {
        log.write(batch);
      }
      for (String name : disk.files().keySet()) {
        Files.write(directory.resolve(name), disk.file(name).bytes());
      }
    }
    FrozenIndexTest.ARCHIVE.zip(directory);
  }
}
