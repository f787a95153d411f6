// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.FreeFiles;
import io.quorate.log.files.SegmentName;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SpareFileTest {
  @Test
  @DisplayName("the spare file can give a full disk the space back by which the state has shrunk")
  void followsState() throws IOException {
    FreeFiles free = new FreeFiles(new FaultyDisk(new SplittableRandom(1)).start(), 256, 8192);
    free.onStateMeasured(3000);
    free.ensureSpare(new SegmentName(0, 1));
    assertThat(free.hasLargeSpare()).isFalse();

    free.onStateMeasured(2400);
    assertThat(free.hasLargeSpare()).isTrue();
    assertThat(free.shrink(new SegmentName(0, 3))).isTrue();

    assertThat(free.hasLargeSpare()).isFalse();
    assertThat(free.missingSpareBytes()).isZero();
  }
}
