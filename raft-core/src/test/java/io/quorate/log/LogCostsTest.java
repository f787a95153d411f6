// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The costs of a log in which many groups write small batches in turn. */
@Tag("slow")
class LogCostsTest {
  private static final int SEGMENT = 512 << 10;

  private final SplittableRandom random = new SplittableRandom(1);
  private final FaultyDisk disk = new FaultyDisk(random);

  @ParameterizedTest(name = "{0} groups")
  @ValueSource(ints = {10, 100, 300})
  @DisplayName("a catch-up and a restart read at most four bytes for each live one")
  void reads(int count) throws IOException {
    BusyGroups groups = new BusyGroups(count);
    SegmentLog log = SegmentLog.open(disk.start(), SEGMENT);
    groups.write(log, 9_000 / count);
    long before = disk.readBytes();
    groups.verify(log, 2_000);
    assertThat(disk.readBytes() - before).isLessThan(2 * groups.liveBytes());

    before = disk.readBytes();
    groups.verify(SegmentLog.open(disk.start(), SEGMENT), 2_000);
    assertThat(disk.readBytes() - before).isLessThan(4 * groups.liveBytes());
  }

  @Test
  @DisplayName("the state of a segment has one position for each group in each segment")
  void state() throws IOException {
    new BusyGroups(100).write(SegmentLog.open(disk.start(), SEGMENT), 100);
    int segments = BusyGroups.segments(disk).size();
    assertThat(BusyGroups.stateBytes(disk)).isLessThan(100 * (250 + 20L * segments));
  }
}
