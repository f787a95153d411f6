// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.FrozenGapsTest.BUSY;
import static io.quorate.log.FrozenGapsTest.IDLE;
import static io.quorate.log.FrozenGapsTest.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.SegmentName;
import io.quorate.log.format.StoredRecord;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the log of {@link FrozenGapsTest} for {@code .ci/freeze-release}. */
class GapsFormatsWriter {
  private static final int SEGMENT = 64 << 10;

  private final SplittableRandom random = new SplittableRandom(1);
  private final FaultyDisk disk = new FaultyDisk(random);
  private final SegmentLog log = SegmentLog.open(disk.start(), SEGMENT, random);

  GapsFormatsWriter() throws IOException {}

  @Test
  void write(@TempDir Path directory) throws IOException {
    for (LogEntry entry : FrozenGapsTest.idleEntries()) {
      append(IDLE, entry);
    }
    for (long index = 1; index <= 5; index++) {
      append(BUSY, entry(index, SEGMENT * 3 / 4));
    }
    compact(5);
    disk.limitFreeBytes(SEGMENT / 2);
    append(BUSY, entry(6, SEGMENT / 8));
    compact(6);
    for (int steps = 0; log.reclaimSpace(); steps++) {
      assertThat(steps).isLessThan(1_000);
    }

    List<SegmentName> segments = SegmentName.among(List.copyOf(disk.files().keySet()));
    byte[] newest = disk.file(segments.getLast().toString()).bytes();
    assertThat(ByteBuffer.wrap(newest).getInt(StoredRecord.HEADER_BYTES))
        .as("the format of the newest segment, which is 3 without gaps")
        .isGreaterThan(3);
    for (String name : disk.files().keySet()) {
      Files.write(directory.resolve(name), disk.file(name).bytes());
    }
    FrozenGapsTest.ARCHIVE.zip(directory);
  }

  private void append(GroupId group, LogEntry entry) throws IOException {
    log.write(List.of(new LogWrite(group, null, null, 0, List.of(entry))));
  }

  private void compact(long index) throws IOException {
    var base = new SnapshotMetadata(new EntryId(index, 1), ClusterConfiguration.EMPTY, 0);
    log.write(List.of(LogWrite.base(BUSY, base)));
  }
}
