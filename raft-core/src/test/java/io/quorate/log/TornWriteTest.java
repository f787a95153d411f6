// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.G;
import static io.quorate.log.TestLogs.append;
import static io.quorate.log.TestLogs.fill;
import static io.quorate.log.TestLogs.moveBase;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.log.FaultyDisk.Crash;
import io.quorate.log.files.SegmentName;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Power failures during a write, of which only some sectors reach the disk. */
@Tag("slow")
class TornWriteTest {
  private static final int SEGMENT_BYTES = 16 << 10;
  private static final GroupId OTHER = new GroupId(8);

  /** Returns an entry that is larger than a sector. */
  private static LogEntry large(long index, int content) {
    byte[] payload = new byte[700];
    Arrays.fill(payload, (byte) content);
    return new LogEntry(index, 1, EntryKind.COMMAND, Bytes.wrap(payload));
  }

  @Test
  void theTailOfATornRecordDoesNotCompleteTheNextOne() throws IOException {
    // With one of these sizes, the record ends with sector 2, so no record begins in that sector.
    for (int size = 1_024; size < 1_536; size += 8) {
      FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
      fill(SegmentLog.open(disk.start(), SEGMENT_BYTES), 1, 1);
      tear(disk, "x".repeat(size) + "1", sector -> sector == 2);
      tear(disk, "x".repeat(size) + "2", sector -> sector != 2);
      SegmentLog storage = SegmentLog.open(disk.start(), SEGMENT_BYTES);
      // The second write is whole if the lost sector has the same bytes in both.
      if (storage.recover(G).orElseThrow().lastIndex() == 2) {
        assertThat(storage.entries(G, 2, 2, 1).get(0).payload())
            .isEqualTo(Bytes.utf8("x".repeat(size) + "2"));
      }
    }
  }

  /** Opens the log, and writes entry 2 until the power fails. Only some sectors reach the disk. */
  private static void tear(FaultyDisk disk, String payload, IntPredicate isKept)
      throws IOException {
    SegmentLog storage = SegmentLog.open(disk.start(), SEGMENT_BYTES);
    List<SegmentName> all = SegmentName.among(List.copyOf(disk.files().keySet()));
    tearSync(disk, disk.file(all.getLast().toString()), payload, isKept);
    LogEntry entry = new LogEntry(2, 1, EntryKind.COMMAND, Bytes.utf8(payload));
    assertThatThrownBy(() -> storage.write(List.of(append(entry)))).isInstanceOf(Crash.class);
  }

  private static void tearSync(
      FaultyDisk disk, FaultyContent file, String payload, IntPredicate isKept) {
    disk.onNextSync(() -> {
      if (new String(file.bytes(), StandardCharsets.ISO_8859_1).contains(payload)) {
        file.losePowerKeeping(isKept);
        throw new Crash();
      }
      tearSync(disk, file, payload, isKept);
    });
  }

  @Test
  void keepsAWriteCompletelyOrNotAtAll() throws IOException {
    int kept = 0;
    int dropped = 0;
    for (int seed = 0; seed < 60; seed++) {
      FaultyDisk disk = new FaultyDisk(new SplittableRandom(seed));
      SegmentLog storage = SegmentLog.open(disk.start(), SEGMENT_BYTES);
      // After this, the segments use files with old records.
      for (int round = 0; round < 8; round++) {
        fill(storage, 100 * round + 1, 100 * round + 100);
        storage.write(List.of(moveBase(100 * round + 90)));
      }
      storage.write(List.of(new LogWrite(OTHER, null, null, 0, List.of())));
      long last = 800;
      long lastOther = 0;
      // Interrupted writes have the same size, so their remains could complete each other.
      for (int attempt = 1; attempt <= 6; attempt++) {
        List<LogWrite> batch = List.of(
            append(large(last + 1, attempt)),
            new LogWrite(OTHER, null, null, 0, List.of(large(lastOther + 1, attempt))));
        disk.crashAfter(1);
        SegmentLog crashed = storage;
        assertThatThrownBy(() -> crashed.write(batch)).isInstanceOf(Crash.class);
        disk.losePower();
        storage = SegmentLog.open(disk.start(), SEGMENT_BYTES);

        boolean isKept = storage.recover(G).orElseThrow().lastIndex() == last + 1;
        assertThat(storage.recover(OTHER).orElseThrow().lastIndex())
            .isEqualTo(isKept ? lastOther + 1 : lastOther);
        if (isKept) {
          kept++;
          last++;
          lastOther++;
          assertThat(storage.entries(G, last, last, 1)).containsExactly(large(last, attempt));
          assertThat(storage.entries(OTHER, lastOther, lastOther, 1))
              .containsExactly(large(lastOther, attempt));
          // The next crash must not hit the empty batch that precedes the first write.
          storage.write(List.of(moveBase(last - 1)));
        } else {
          dropped++;
        }
      }
    }
    assertThat(kept).isPositive();
    assertThat(dropped).isPositive();
  }
}
