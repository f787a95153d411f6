// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.OpenLogFile;
import io.quorate.log.format.RecordType;
import io.quorate.log.format.RecordWriter;
import io.quorate.log.format.SegmentAppender;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The bytes that a batch writes behind its end. */
class SegmentAppenderTest {
  private static final int BLOCK = 4096;
  private static final byte OLD = 7;

  @Test
  @DisplayName("a batch overwrites the whole block that it enters, but lets no used file grow")
  void overwritesWholeBlocks() throws IOException {
    FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
    OpenLogFile file = disk.start().create("used");
    byte[] old = new byte[2 * BLOCK + BLOCK / 2];
    Arrays.fill(old, OLD);
    file.write(ByteBuffer.wrap(old), 0);
    RecordWriter writer = new RecordWriter(ByteBuffer.allocate(BLOCK), file, 1);

    try (SegmentAppender appender = new SegmentAppender(file, writer, 0, 8 * BLOCK)) {
      appender.begin(1).write(RecordType.FACTS, GroupId.FIRST, ByteBuffer.allocate(BLOCK));
      appender.commit();
      byte[] written = disk.file("used").bytes();
      assertThat(Arrays.copyOfRange(written, (int) appender.end(), 2 * BLOCK)).containsOnly(0);
      assertThat(Arrays.copyOfRange(written, 2 * BLOCK, old.length)).containsOnly(OLD);

      appender.begin(2).write(RecordType.FACTS, GroupId.FIRST, ByteBuffer.allocate(BLOCK));
      appender.commit();
      assertThat(file.size()).isEqualTo(old.length);
    }
  }
}
