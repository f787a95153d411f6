// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmark.results.Metric;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTransferTest {
  @Test
  void aSnapshotPassesTheDelayingLink(@TempDir Path directory) throws Exception {
    assertThat(SnapshotTransfer.measure(directory, Duration.ofMillis(1)))
        .containsKey(Metric.MEBIBYTES_PER_SECOND);
    assertThat(directory).isEmptyDirectory();
  }
}
