// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskFloorTest {
  @Test
  void showsAStallThatThePercentileHides() {
    assertThat(DiskFloor.describe(
            LongStream.rangeClosed(0, 320).map(sync -> sync == 7 ? 20_000_000 : 250_000)))
        .startsWith("9,630 syncs/s by 3 threads, p50 0.25 ms, p99 0.25 ms, max 20.0 ms, 20.0 %");
  }

  @Test
  void leavesNoFile(@TempDir Path directory) throws Exception {
    assertThat(DiskFloor.measure(directory, Duration.ZERO)).contains("syncs/s");
    assertThat(directory).isEmptyDirectory();
  }
}
